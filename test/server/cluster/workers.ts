/** Workers for a test, and a simulation that they share. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import type { TestContext } from 'node:test'
import { cli } from '../../bundles.js'
import { isLong } from '../../effort.js'

/** Sets environment variables, which kernels and workers inherit. */
export function using(context: TestContext, variables: Record<string, string>): void {
  Object.assign(process.env, variables)
  context.after(() => {
    for (const name of Object.keys(variables)) delete process.env[name]
  })
}

/** Clients ask a worker whose messages may be lost. Some runs violate the property. */
export const service = `import { setup } from 'xstate'
import { exponential, invoke, protocol, reply, respond, send, simulate, workload } from 'protocol-notebook'
import { timeout } from './timeout.js'
const client = setup({ delays: { timeout } }).createMachine({
  initial: 'idle',
  states: {
    idle: { on: { ask: { target: 'waiting', actions: invoke('job') } } },
    waiting: {
      entry: send('worker1', { type: 'job' }),
      after: { timeout: { target: 'waiting', reenter: true } },
      on: { done: { target: 'idle', actions: respond() } },
    },
  },
})
const worker = setup({}).createMachine({ on: { job: { actions: reply({ type: 'done' }) } } })
const service = protocol({
  name: 'A service',
  nodes: { client: { machine: client, count: 3 }, worker: { machine: worker } },
  inputs: { client: [{ event: { type: 'ask' }, max: 'unbounded' }] },
  properties: ({ always }) => ({
    'somebody is idle': always(({ client }) => client.some((each) => each.matches('idle'))),
  }),
})`

export const simulation = (options: string, beforeRequest = '') => `await simulate(service, {
  ${options},
  duration: 200,${isLong ? '' : ' shrink: 2000, shortest: 0,'}
  network: { latency: exponential(20), loss: 0.05 },
  workload: workload.closed({ to: 'client', think: exponential(100), event: () => { ${beforeRequest}; return { type: 'ask' } } }),
  expect: { 'somebody is idle': 'violated' },
})`

/**
 * A cell with a shared campaign that leaves work for the workers, even if it is small: the kernel's runs crawl
 * until a worker has written the file. Pausing between them would not do: that delays the kernel's connection, too.
 */
export const sharedSimulation = (runs: number, file: string, onWorker = '') => `import fs from 'node:fs'
import { isMainThread } from 'node:worker_threads'
const block = (ms?: number) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
if (!isMainThread) {
  fs.writeFileSync(${JSON.stringify(file)}, '')
  ${onWorker}
}
let isAlone = false
const looking = setInterval(() => { isAlone = !fs.existsSync(${JSON.stringify(file)}) })
${simulation(`runs: ${runs}, threads: 1, cluster: true`, 'if (isAlone) block(50)')}.finally(() => clearInterval(looking))`

export class Workers {
  readonly #all: ChildProcess[] = []
  /** What all workers have written to stderr. */
  errors = ''

  constructor(
    context: Pick<TestContext, 'after'>,
    readonly address: string,
  ) {
    context.after(() => Promise.all(this.#all.map((worker) => worker.kill('SIGKILL') && once(worker, 'exit'))))
  }

  /** Starts a worker, and waits until it works. @param variables more of its environment */
  async start(variables: NodeJS.ProcessEnv = {}): Promise<ChildProcess> {
    const env = { ...process.env, PROTOCOL_NOTEBOOK_REDIS: this.address, ...variables }
    const worker = spawn(process.execPath, [cli, 'worker', '--threads', '1'], {
      env,
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    this.#all.push(worker)
    worker.stderr.on('data', (text) => {
      this.errors += text
    })
    await new Promise((resolve, reject) => {
      worker.stdout.once('data', resolve)
      worker.once('close', (code) => reject(new Error(`Exit code ${code}: ${this.errors}`)))
    })
    return worker
  }
}
