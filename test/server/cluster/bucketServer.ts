/** The few requests of S3 that a store makes, on the loopback interface. Every fifth request fails. */
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { buffer } from 'node:stream/consumers'
import type { TestContext } from 'node:test'

/** Number of objects on a page of a list. */
const pageSize = 10

/** @returns the address of the bucket, and its objects */
export async function bucketServer(context: TestContext): Promise<{ address: string; objects: Map<string, Buffer> }> {
  const objects = new Map<string, Buffer>()
  let requests = 0
  const server = createServer(async (request, response) => {
    const { pathname, searchParams } = new URL(request.url!, 'http://localhost')
    const [key, body] = [pathname.replace(/^\/bucket\/?/, ''), await buffer(request)]
    const answer = (status: number, content?: string | Buffer) => void response.writeHead(status).end(content)
    if (!request.headers.authorization?.includes('Credential=tester/')) return answer(403)
    if (++requests % 5 === 0) return answer(503)
    if (request.method === 'PUT') objects.set(key, body)
    if (key) return objects.has(key) ? answer(200, request.method === 'GET' ? objects.get(key) : '') : answer(404)
    if (request.method === 'GET') return answer(200, listOf([...objects.keys()], searchParams))
    const keys = [...body.toString().matchAll(/<Key>(.*?)<\/Key>/g)].map(([, each]) => each)
    for (const each of keys) objects.delete(each)
    answer(200, `<DeleteResult>${keys.map((each) => `<Deleted><Key>${each}</Key></Deleted>`).join('')}</DeleteResult>`)
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  context.after(() => server.close().closeAllConnections())
  return { address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/bucket`, objects }
}

function listOf(all: readonly string[], query: URLSearchParams): string {
  const keys = all.filter((key) => key.startsWith(query.get('prefix') ?? ''))
  const from = Number(query.get('continuation-token'))
  const to = from + pageSize
  const modified = `<LastModified>${new Date().toISOString()}</LastModified>`
  const contents = keys.slice(from, to).map((key) => `<Contents><Key>${key}</Key>${modified}<Size>1</Size></Contents>`)
  const next =
    to < keys.length ? `<IsTruncated>true</IsTruncated><NextContinuationToken>${to}</NextContinuationToken>` : ''
  return `<ListBucketResult>${contents.join('')}${next}</ListBucketResult>`
}
