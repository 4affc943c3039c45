/** The process of a kernel. It receives cells from its parent, and ends together with it. */
import { lacksGlobal, reasonOf } from '../modules/failedModule.js'
import { CellServer } from './cellServer.js'
import type { FromKernel, KernelStart, ToKernel } from './kernelMessages.js'
import { mapStackTraces } from './stacks.js'
import { captureStreams } from './streams.js'
import { startWatchdog } from './watchdog.js'

export function startKernel(): void {
  const { folder, parent, memoryLimitBytes } = JSON.parse(process.argv[2] ?? '{}') as KernelStart
  startWatchdog(parent, memoryLimitBytes)
  mapStackTraces()
  const server = new CellServer(folder, memoryLimitBytes, send)
  const fail = (error: unknown) => server.fail(error, () => process.exit(1))
  process.on('message', (message) => server.receive(message as ToKernel))
  process.on('disconnect', () => process.exit())
  // Ctrl+C in a terminal may reach this process, too. Only the parent decides what to do then.
  process.on('SIGINT', () => {})
  process.on('uncaughtException', fail)
  process.on('unhandledRejection', (error) => {
    if (lacksGlobal(error)) console.warn(`A promise that nothing waits for has failed: ${reasonOf(error)}.`)
    else fail(error)
  })
  captureStreams((stream, text) => server.print(stream, text))
  send({ type: 'ready' })
}

function send(message: FromKernel, sent: () => void = () => {}): void {
  // Without a connection to its parent this process ends.
  if (process.connected) process.send?.(message, undefined, undefined, sent)
}
