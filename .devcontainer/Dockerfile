FROM node:26-bookworm

# For `npm test`, which would otherwise unpack it into each clone.
RUN apt-get update \
  && apt-get install -y --no-install-recommends chromium-headless-shell \
  && rm -rf /var/lib/apt/lists/*
