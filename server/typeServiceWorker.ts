/**
 * The TypeScript thread. It receives texts and requests, and answers the requests one after the other. It reads the
 * channel itself, not through `serve`, because it reorders and drops requests.
 */
import { parentPort, receiveMessageOnPort, workerData } from 'node:worker_threads'
import { memoize } from 'es-toolkit'
import ts from 'typescript'
import type { Response } from './common/threads/channel.js'
import { releaseMemory } from './common/threads/idleMemory.js'
import { storeCode } from './common/threads/storeCode.js'
import { getOrMake } from './common/util/collections.js'
import { initAnswers } from './features/init/answers.js'
import { type Answers, answers } from './runtime/language/answers/answers.js'
import type { QuestionKind } from './runtime/language/questions.js'
import { startCompiler } from './runtime/language/types/compiler.js'
import { compilerPath, typesAreOff } from './runtime/language/types/compilerPath.js'
import { CompilerProcess, throwIfCompilerEnded } from './runtime/language/types/compilerProcess.js'
import type { NativeProject } from './runtime/language/types/nativeProject.js'
import { NotebookProgram, type Shared } from './runtime/language/types/notebookProgram.js'
import { canWait, type QueuedRequest, RequestQueue } from './runtime/language/types/requestQueue.js'
import { EditedFiles } from './runtime/language/types/sources.js'
import type { ToWorker, TypeRequest, TypeServiceStart } from './runtime/language/types/typeService.js'
import { typesLayout } from './runtime/language/types/typesLayout.js'

const port = parentPort
if (!port) throw new Error('typeServiceWorker is the entry of a worker thread; start it with new TypeService()')

const { typesRoot, urgent, compilerId } = workerData as TypeServiceStart
const allAnswers: Answers = { ...answers, ...initAnswers }
const programs = new Map<string, NotebookProgram>()
const queue = new RequestQueue((id) => send({ type: 'answer', id, result: undefined }))

/** Value of `urgent` when the current request started; `undefined` unless an interruptible request is running. */
let countAtStart: number | undefined
const cancellation: ts.HostCancellationToken = {
  isCancellationRequested: () => countAtStart !== undefined && Atomics.load(urgent, 0) !== countAtStart,
}
const shared: Shared = {
  layout: typesLayout(typesRoot),
  registry: ts.createDocumentRegistry(ts.sys.useCaseSensitiveFileNames),
  cancellation,
  edited: new EditedFiles(),
  compiler: memoize(() => {
    if (!compilerPath()) throw new Error(typesAreOff)
    return new CompilerProcess(compilerId).watch(startCompiler)
  }),
}

/** That of the notebook that was closed last. It keeps the libraries parsed for the next one. */
let closed: NativeProject | undefined
let scheduled = false
port.on('message', (message: ToWorker) => {
  receive(message)
  schedule()
})

function schedule(): void {
  if (scheduled) return
  scheduled = true
  setImmediate(() => {
    scheduled = false
    step()
    if (!queue.empty) schedule()
  })
}

function step(): void {
  const count = Atomics.load(urgent, 0)
  // Drain the port before answering, so that the texts are current and superseded requests are dropped.
  for (let next = receiveMessageOnPort(port!); next; next = receiveMessageOnPort(port!)) receive(next.message)
  const queued = queue.take()
  if (queued) answer(queued, count)
}

function receive(message: ToWorker): void {
  switch (message.type) {
    case 'update':
      queue.textChanged(message.uri)
      getOrMake(programs, message.uri, () => new NotebookProgram(message.path, shared)).update(message.cells)
      break
    case 'close':
      queue.closed(message.notebook)
      closed?.dispose()
      closed = programs.get(message.notebook)?.close()
      programs.delete(message.notebook)
      break
    case 'filesChanged':
      for (const program of programs.values()) program.filesChanged()
      break
    case 'file':
      shared.edited.set(message.path, message.text)
      for (const program of programs.values()) program.filesEdited()
      break
    case 'releaseMemory':
      closed?.dispose()
      closed = undefined
      releaseMemory()
      break
    case 'request':
      queue.add(message)
      break
    case 'cancel':
      queue.cancel(message.id)
  }
}

function answer(queued: QueuedRequest, count: number): void {
  const { id, request } = queued
  if (canWait.has(request.kind)) countAtStart = count
  try {
    const result = resultOf(request)
    if (request.kind === 'diagnostics' || request.kind === 'typeErrors') storeCode()
    send({ type: 'answer', id, result })
  } catch (error) {
    throwIfCompilerEnded(error)
    if (error instanceof ts.OperationCanceledException) queue.putBack(queued)
    else if ((error as Error).message === typesAreOff) send({ type: 'answer', id, result: undefined })
    else send({ type: 'failed', id, message: error instanceof Error ? (error.stack ?? error.message) : String(error) })
  } finally {
    countAtStart = undefined
  }
}

/** Kinds of requests whose answers offer, or have to avoid, names that the cell does not mention. */
const needAllNames: readonly QuestionKind[] = ['completion', 'completionDetails', 'actions', 'action', 'rename']

function resultOf({ kind, notebook, cell, asked }: TypeRequest): unknown {
  const program = programs.get(notebook)
  if (needAllNames.includes(kind)) program?.focus(cell)
  const answerOf = allAnswers[kind] as Answers[QuestionKind]
  return program && answerOf(program, cell, asked as never)
}

function send(message: Response<unknown>): void {
  port!.postMessage(message)
}
