# See README.md for how to build and run this image.
FROM node:24-slim
COPY clusterwright-*.tgz /opt/clusterwright.tgz
RUN npm install --global /opt/clusterwright.tgz && npm cache clean --force
USER node
WORKDIR /class
ENTRYPOINT ["clusterwright", "grade", "/class", "--here", "--out", "/results"]
