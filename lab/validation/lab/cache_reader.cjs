// Reads Redis through node-redis with its default settings. After a miss or any error, it calls the origin.
// Arguments: the host, and the ports of itself, Redis and the origin.
const http = require("node:http");
const { createClient } = require("redis");

const [host, port, redisPort, originPort] = process.argv.slice(2);
const cache = createClient({ url: `redis://${host}:${redisPort}` }).on("error", console.error);

async function read(path) {
  const started = Date.now();
  const entry = await cache.get(path).catch(() => null);
  if (Date.now() - started > 1000) console.error("waited over 1 s for the cache");
  if (entry) return 200;
  const answer = await fetch(`http://${host}:${originPort}${path}`);
  await answer.text();
  cache.set(path, "1").catch(console.error);
  return answer.status;
}

cache.connect().then(() => {
  http
    .createServer(async (request, response) => {
      response.writeHead(await read(request.url).catch(() => 502)).end();
    })
    .listen(Number(port), host);
});
