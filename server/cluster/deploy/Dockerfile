# A worker. `npm pack . ./server/cluster --pack-destination server/cluster/deploy` in the clone makes its two packages.
FROM node:26-slim
WORKDIR /worker
COPY protocol-notebook-*.tgz ./
RUN npm install --omit=dev ./protocol-notebook-*.tgz && rm ./*.tgz
USER node
CMD ["node", "node_modules/protocol-notebook/dist/cli.js", "worker"]
