/** Workers for a test, and a simulation that they share. */
import { type ChildProcess, spawn } from 'node:child_process'
import type { TestContext } from 'node:test'
import { fileURLToPath } from 'node:url'

export const program = fileURLToPath(new URL('../../../server/cli.js', import.meta.url))

/** Clients ask a worker whose messages may be lost. Some runs violate the property, . */
export const service = `import { setup } from 'xstate'
import { exponential, invoke, protocol, reply, respond, send, simulate, workload } from 'protocol-notebook'
import { patience } from './patience.js'
const client = setup({ delays: { patience } }).createMachine({
  initial: 'idle',
  states: {
    idle: { on: { ask: { target: 'waiting', actions: invoke('job') } } },
    waiting: {
      entry: send('worker1', { type: 'job' }),
      after: { patience: { target: 'waiting', reenter: true } },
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

export const simulation = (options: string) => `await simulate(service, {
  ${options},
  duration: 200,
  network: { latency: exponential(20), loss: 0.05 },
  workload: workload.closed({ to: 'client', think: exponential(100), event: { type: 'ask' } }),
  expect: { 'somebody is idle': 'violated' },
})`

export class Workers {
  readonly #all: ChildProcess[] = []

  /** @param file file of the command line */
  constructor(
    context: Pick<TestContext, 'after'>,
    readonly address: string,
    readonly file = program,
  ) {
    context.after(() => {
      for (const worker of this.#all) worker.kill('SIGKILL')
    })
  }

  /** Starts a worker, and waits until it works. @param variables more of its environment */
  async start(variables: NodeJS.ProcessEnv = {}): Promise<ChildProcess> {
    const env = { ...process.env, PROTOCOL_NOTEBOOK_REDIS: this.address, ...variables }
    const worker = spawn(process.execPath, [this.file, 'worker', '--threads', '1'], {
      env,
      stdio: ['ignore', 'pipe', 2],
    })
    this.#all.push(worker)
    await new Promise((resolve) => worker.stdout?.once('data', resolve))
    return worker
  }
}
