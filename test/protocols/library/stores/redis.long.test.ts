/** `keyValueStore` against a real Redis. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { keyValueStore } from '../../../../server/api.js'
import { seedsFrom } from '../../../seeded.js'
import { freePorts, RedisServer } from '../../../server/cluster/redis.js'
import { PossibleStates, type Request } from './possibleStates.js'
import { installer } from './postgres.js'
import { type Pick, pickerOf } from './randomPrograms.js'

const store = keyValueStore()
const hourMs = 3_600_000

const compareAndSet = `
  if (redis.call('get', KEYS[1]) or 'null') ~= ARGV[1] then return 0 end
  if ARGV[2] == 'null' then redis.call('del', KEYS[1]) else redis.call('set', KEYS[1], unpack(ARGV, 2)) end
  return 1`

interface Step {
  readonly client: number
  readonly request: Request
  readonly result: unknown
  /** How long the key has left, rounded. */
  readonly hours: number
}

function randomRequest(pick: Pick): Request {
  const key = pick(['a', 'a', 'constructor'])
  const value = pick(['1', '1', '2', '-1', 'x', '', '01', `${2n ** 63n}`])
  const expiry = pick([{}, {}, {}, { PX: hourMs }, { PX: hourMs }, { EX: 7200 }, { PX: 1 }])
  const keys = pick([[key], [key], [key, 'a'], [key, 'constructor']])
  const [type, ...args] = pick([
    ['get'],
    ['del'],
    ['set', value, pick([{ PX: -1 }, { EX: -1, NX: true }])],
    ['incr'],
    ['incrBy', pick([-2, 0, 3])],
    ['set', pick([value, 1]), expiry],
    ['set', value, { ...pick([{ NX: true }, { XX: true }]), ...expiry }],
    ['pExpire', pick([0, 1, hourMs, 3 * hourMs])],
    ['compareAndSet', pick([null, '1', '2']), pick([null, value]), expiry],
  ])
  return { type, args: type === 'del' ? keys : [key, ...args] }
}

function agrees(steps: Step[], tamper = (request: string) => request): boolean {
  const states = new PossibleStates(store)
  return steps.every(({ client, request, result, hours }) => {
    states.call(client, JSON.parse(tamper(JSON.stringify(request))))
    states.fireAll(1)
    return states.all.every(({ answers, timers }) => {
      const { value, error } = answers.get(client)!
      const delay = timers.get(`expiry of ${request.args[0]}`)?.delay ?? 0
      return (error ? Object(error).message : value) === result && delay === hours * hourMs
    })
  })
}

test('on 5,000 random interleavings, the store does what Redis does, and a faulty one does not', async (context) => {
  const { createClient } = installer.installClients()('@redis/client')
  const [port] = await freePorts(1)
  const clients = [0, 1, 2].map(() => createClient({ socket: { host: '127.0.0.1', port } }))
  context.after(() => Promise.all(clients.map((client) => client.close())))
  await RedisServer.started(context, ['--bind', '127.0.0.1', '--port', `${port}`, '--appendonly', 'no'])
  for (const client of clients) await client.connect()

  async function take(client: number, request: Request): Promise<Step> {
    const redis = clients[client]
    const [key, expected, value, expiry = {}] = request.args
    const script = { keys: [key], arguments: [expected, value, ...Object.entries(Object(expiry)).flat()].map(String) }
    const call =
      request.type === 'compareAndSet'
        ? redis.eval(compareAndSet, script).then(Boolean)
        : redis[request.type](...(request.type === 'del' ? [request.args] : request.args))
    const result = await call.catch((error: Error) => error.message)
    let leftMs = 0
    while (leftMs === 0 || leftMs === 1) leftMs = await redis.pTTL(key)
    return { client, request, result, hours: Math.round(leftMs / hourMs) }
  }

  const runs: Step[][] = []
  for (const seed of seedsFrom(1, 5000)) {
    const pick = pickerOf(seed)
    const steps: Step[] = []
    await clients[0].del(['a', 'constructor'])
    while (steps.length < 8) steps.push(await take(pick([0, 1, 2]), randomRequest(pick)))
    assert.ok(agrees(steps), `Seed ${seed}: ${JSON.stringify(steps)}`)
    runs.push(steps)
  }
  const faults = [
    ['"NX":true', '"NX":false'],
    ['"EX"', '"PX"'],
    ['{"PX":1}', '{}'],
    ['"01"', '"1"'],
    ['"a","constructor"', '"a"'],
  ]
  for (const [right, wrong] of faults)
    assert.ok(
      runs.some((steps) => !agrees(steps, (request) => request.replace(right, wrong))),
      `Not noticed: ${wrong} for ${right}`,
    )
})
