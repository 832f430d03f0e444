FROM node:26-slim
WORKDIR /app
COPY package.json .npmrc ./
RUN npm install
COPY src src
COPY gateway gateway
ENV HOST=0.0.0.0
CMD ["node", "src/api.js"]
