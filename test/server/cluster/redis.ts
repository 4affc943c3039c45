/** A Redis server for a test. It listens to a socket in a folder of its own, so that nothing else can reach it. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import { fileURLToPath } from 'node:url'

const installer = fileURLToPath(new URL('../../../../test/host/redis.mjs', import.meta.url))

export class RedisServer {
  readonly #folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  readonly address = join(this.#folder, 'redis.sock')
  #process: ChildProcess | undefined

  private constructor(readonly program: string) {}

  /** Starts a server that ends with the test. */
  static async started(context: Pick<TestContext, 'after'>): Promise<RedisServer> {
    const { stdout, status } = spawnSync(process.execPath, [installer], {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    if (status !== 0) throw new Error('There is no Redis server: see above.')
    const server = new RedisServer(stdout.trim().split('\n').at(-1) as string)
    context.after(async () => {
      await server.kill()
      rmSync(server.#folder, { recursive: true })
    })
    await server.start()
    return server
  }

  async start(): Promise<void> {
    const options = ['--port', '0', '--unixsocket', this.address, '--dir', this.#folder, '--save', '']
    this.#process = spawn(this.program, [...options, '--appendonly', 'yes'], { stdio: 'ignore' })
    while (!existsSync(this.address)) await new Promise((resolve) => setTimeout(resolve, 20))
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
