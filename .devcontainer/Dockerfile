FROM node:24-bookworm

# For `npm test`, which could install them only as root.
RUN apt-get update \
  && apt-get install -y --no-install-recommends chromium-headless-shell redis-server \
  && rm -rf /var/lib/apt/lists/*
