/** Redis servers for a test. Each listens on a socket in its own folder; only a cluster's nodes open loopback ports. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'

const installer = new URL('../../../../test/support/host/install.mjs', import.meta.url).href

/** Polls until the probe returns something truthy. */
export async function until<T>(probe: () => T): Promise<NonNullable<T>> {
  for (let polls = 0; polls < 3000; polls++) {
    const found = probe()
    if (found) return found
    await sleep(100)
  }
  throw new Error(`This never became true: ${probe}`)
}

export class RedisServer {
  readonly #folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  readonly address = join(this.#folder, 'redis.sock')
  #process: ChildProcess | undefined

  private constructor(
    private readonly programs: string,
    readonly options: readonly string[],
  ) {}

  /** Starts a server that ends with the test. */
  static async started(context: Pick<TestContext, 'after'>, options: readonly string[] = []): Promise<RedisServer> {
    const { installRedis } = await import(installer)
    const server = new RedisServer(installRedis(), options)
    context.after(async () => {
      await server.kill()
      rmSync(server.#folder, { recursive: true })
    })
    await server.start()
    return server
  }

  async start(): Promise<void> {
    const options = ['--port', '0', '--unixsocket', this.address, '--dir', this.#folder, '--save', '']
    const server = spawn(join(this.programs, 'redis-server'), [...options, '--appendonly', 'yes', ...this.options], {
      stdio: 'ignore',
    })
    this.#process = server
    await until(() => existsSync(this.address) || server.exitCode !== null)
    if (server.exitCode !== null) throw new Error(`Redis has exited with code ${server.exitCode}.`)
  }

  /** Runs a command as the default user. @returns the reply, with one line for each item */
  call(...command: (string | number)[]): string {
    const args = ['-s', this.address, ...command.map(String)]
    return spawnSync(join(this.programs, 'redis-cli'), args, { encoding: 'utf8' }).stdout.trim()
  }

  /** Makes the server hang with its connections open, as a cut network does. */
  freeze(): void {
    this.#process?.kill('SIGSTOP')
  }

  /** Ends the server without a warning, as a power cut does. */
  async kill(): Promise<void> {
    const server = this.#process
    if (!server || server.exitCode !== null || server.signalCode !== null) return
    const ended = new Promise((resolve) => server.once('exit', resolve))
    server.kill('SIGKILL')
    await ended
    rmSync(this.address, { force: true })
  }
}

/** Starts a Redis Cluster of three shards. @returns its nodes, and the port of the first */
export async function redisCluster(context: TestContext): Promise<{ nodes: RedisServer[]; port: number }> {
  const nodes: RedisServer[] = []
  let first: number[] | undefined
  for (const slots of [
    [0, 5000],
    [5001, 11_000],
    [11_001, 16_383],
  ]) {
    const ports = await freePorts(2)
    const options = `--bind 127.0.0.1 --cluster-enabled yes --port ${ports[0]} --cluster-port ${ports[1]}`
    const node = await RedisServer.started(context, options.split(' '))
    node.call('cluster', 'addslotsrange', ...slots)
    if (first) node.call('cluster', 'meet', '127.0.0.1', ...first)
    first ??= ports
    nodes.push(node)
  }
  await until(() => nodes.every((node) => node.call('cluster', 'info').includes('cluster_state:ok')))
  return { nodes, port: first![0] }
}

export async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'))
  await Promise.all(servers.map((server) => once(server, 'listening')))
  const ports = servers.map((server) => (server.address() as AddressInfo).port)
  await Promise.all(servers.map((server) => once(server.close(), 'close')))
  return ports
}
