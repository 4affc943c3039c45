/**
 * Runs cells. Passes requests of the editor to the session of the notebook, and events of the session to the editor.
 */
import { once } from 'es-toolkit'
import { ErrorCodes, ResponseError } from 'vscode-languageserver/node'
import {
  cellEnded,
  cellOutput,
  cellProgress,
  cellStarted,
  inspect,
  interruptKernel,
  kernelStatus,
  type NotificationOf,
  restartKernel,
  runCells,
  staleCells,
  steer,
  stopChecks,
} from '../../common/editor/messages.js'
import { getOrMake } from '../../common/util/collections.js'
import { heedingTypes } from '../../runtime/execution/mistyped.js'
import { NotebookSession, type SessionListener } from '../../runtime/execution/session.js'
import { answer } from './requests.js'
import type { Server } from './server.js'
import { registerWalks } from './walks.js'

/** How long background work waits for a run's first output. A longer run must not starve the diagnostics. */
const firstOutputMs = 10_000

/**
 * @param ran called after each run
 * @returns a function that ends all sessions, and resolves when their kernels have ended
 */
export function register(server: Server, ran: () => void): () => Promise<void> {
  const { connection, notebooks, texts, unsaved, reports, kernel, types, machines } = server
  const sessions = new Map<string, NotebookSession>()
  const listeners = new WeakMap<NotebookSession, { passed(): Promise<void> }>()

  const sessionOf = (notebook: string): NotebookSession =>
    getOrMake(sessions, notebook, () => {
      if (!notebooks.has(notebook)) {
        const message = `The notebook ${notebook} is not open; open it in the editor to run its cells.`
        throw new ResponseError(ErrorCodes.InvalidParams, message)
      }
      const folder = notebooks.folderOf(notebook)
      const listener = heedingTypes(reports.listening(notebook, listenerFor(server, notebook)), {
        errors: async (cell) => (await types.ask('typeErrors', { notebook, cell }, {})) ?? [],
        index: () => machines.of(notebook).index,
      })
      const session = new NotebookSession({ ...kernel, notebook, folder, background: true, lingers: true }, listener)
      listeners.set(session, listener)
      return session
    })

  answer(connection, runCells, async ({ notebook, cells, lines, bugs }) => {
    const all = notebooks.analysed(notebook).map((cell) => ({ ...cell, line: lines?.[cell.id], bugs: bugs?.[cell.id] }))
    const session = sessionOf(notebook)
    const endWait = notebooks.foreground.begin(firstOutputMs)
    await session.run(all, cells)
    await listeners.get(session)?.passed()
    endWait()
    ran()
    return null
  })
  answer(connection, interruptKernel, async ({ notebook }) => {
    await sessions.get(notebook)?.interrupt()
    return null
  })
  answer(connection, stopChecks, ({ notebook }) => {
    sessions.get(notebook)?.stopChecks()
    return null
  })
  answer(connection, restartKernel, async ({ notebook }) => {
    await sessions.get(notebook)?.restart()
    return null
  })
  answer(connection, inspect, async ({ notebook, cell, inquiry }) => sessionOf(notebook).inspect(cell, inquiry))

  registerWalks(server, sessions)
  answer(
    connection,
    steer,
    async ({ notebook, asked }) => (await sessions.get(notebook)?.steer(asked)) ?? { gone: true as const },
  )

  const update = (notebook: string) => sessions.get(notebook)?.update(notebooks.analysed(notebook))
  notebooks.onChange(update)
  // The first notebook of a window is likely to be run. Its kernel starts while the user looks at it.
  notebooks.onChange(
    once(async (notebook: string) => {
      await notebooks.foreground.idle('types')
      if (kernel.trusted() && notebooks.has(notebook)) sessionOf(notebook).prepare()
    }),
  )
  unsaved.onChange(update)
  // The kernel reads the files that cells import from the disk.
  texts.onChange((where) => {
    if (where === 'disk') for (const notebook of sessions.keys()) update(notebook)
  })
  // The kernel of a closed notebook may still be writing a checkpoint when the server is shut down.
  let ending: Promise<unknown> | undefined
  const end = (notebook: string) => {
    ending = Promise.all([ending, sessions.get(notebook)?.dispose()])
    sessions.delete(notebook)
    reports.forget(notebook)
  }
  notebooks.onClose(end)
  return async () => {
    for (const notebook of [...sessions.keys()]) end(notebook)
    await ending
  }
}

function listenerFor({ connection, notebooks }: Server, notebook: string): SessionListener {
  const notify = <Params>({ method }: NotificationOf<Params>, params: Params) =>
    void connection.sendNotification(method, params)
  return {
    started: (cell, order, key) => notify(cellStarted, { notebook, cell, order, key }),
    output: (cell, output) => {
      notify(cellOutput, { notebook, cell, output })
      notebooks.foreground.endAll()
    },
    progress: (cell, progress) => notify(cellProgress, { notebook, cell, progress }),
    ended: (cell, success, files) => notify(cellEnded, { notebook, cell, success, files }),
    status: (status, text) => notify(kernelStatus, { notebook, status, ...(text !== undefined && { text }) }),
    stale: (cells) => notify(staleCells, { notebook, cells: [...cells] }),
  }
}
