/** Addresses, passwords, TLS, and the signature of the store. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { type AddressInfo, connect } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { pipeline } from 'node:stream'
import type { TestContext } from 'node:test'
import { createServer } from 'node:tls'
import { CheckFolder } from '../../../server/features/cluster/checks/checkFolder.js'
import { assertRedisAddress } from '../../../server/features/cluster/workers/connector.js'
import { openStore } from '../../../server/features/cluster/workers/store.js'
import { longTest, test } from '../../effort.js'
import { RedisServer } from './redis.js'
import { using, Workers } from './workers.js'

/** A TLS proxy in front of a socket. Like those of hosted services, it routes by the server name. */
async function tlsProxy(context: TestContext, socket: string) {
  const folder = dirname(socket)
  const [key, certificate] = [join(folder, 'key.pem'), join(folder, 'certificate.pem')]
  const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=localhost'
  execFileSync('openssl', [...request.split(' '), '-keyout', key, '-out', certificate], { stdio: 'ignore' })
  const proxy = createServer({ key: readFileSync(key), cert: readFileSync(certificate), noDelay: true }, (client) => {
    if (Reflect.get(client, 'servername') === 'localhost') pipeline(client, connect(socket), client, () => {})
    else client.end('-DENIED no server name\r\n')
  })
  await once(proxy.listen(0, 'localhost'), 'listening')
  context.after(() => proxy.close())
  return { certificate, port: (proxy.address() as AddressInfo).port }
}

longTest('a worker connects over TLS with a password, or says why it cannot and exits with 2', async (context) => {
  const redis = await RedisServer.started(context, ['--requirepass', 'a/b%c'])
  const { certificate, port } = await tlsProxy(context, redis.address)
  const addressWith = (password: string) => `rediss://:${password}@localhost:${port}`
  const address = addressWith('a%2Fb%25c')
  await assert.rejects(new Workers(context, address).start(), /code 2: .*certificate.*NODE_EXTRA_CA_CERTS/)
  using(context, { NODE_EXTRA_CA_CERTS: certificate, PROTOCOL_NOTEBOOK_KEY: 'secret' })
  await assert.rejects(new Workers(context, addressWith('wrong')).start(), /code 2: .*WRONGPASS.*\n$/)
  await assert.rejects(new Workers(context, addressWith('a/b%c')).start(), /code 2: .*percent-encode/)
  const workers = new Workers(context, address)
  await workers.start()
  assert.equal(workers.errors, '')
})

test('a password that breaks the address is refused, and not shown', () => {
  for (const user of ['', 'me']) {
    for (const password of ['se/cret', 'cret%', '%ffcret', '12/cret', '#cret', '12?cret', '?a=cret', 'se@x/cret']) {
      assert.throws(
        () => assertRedisAddress(`redis://${user}:${password}@host`),
        ({ message }: Error) => /PROTOCOL_NOTEBOOK_REDIS.*%2F/.test(message) && !message.includes('cret'),
        password,
      )
      assertRedisAddress(`redis://${user}:${encodeURIComponent(password)}@host`)
    }
  }
  assert.throws(() => assertRedisAddress('https://host'))
  for (const address of ['6379', 'host:1', '//host', '/a.sock', 'rediss://[::1]/2?family=6', 'redis://:a@b:c@host'])
    assertRedisAddress(address)
})

test('a checkpoint in the store is accepted only with the key that signed it', async (context) => {
  const path = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  context.after(() => rmSync(path, { recursive: true }))
  const store = await openStore(path, path)
  const folders = [undefined, 'one', 'two'].map((key) => new CheckFolder(store, 'check', new Set(), key))
  for (const writer of folders) {
    await writer.putCheckpoint({ seconds: 1 })
    for (const reader of folders) {
      if (reader === writer) assert.deepEqual(await reader.getCheckpoint(), { seconds: 1 })
      else await assert.rejects(reader.getCheckpoint(), /is damaged, or was written with another key/)
    }
  }
})
