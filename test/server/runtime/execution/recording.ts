/** A session on a real kernel that records its events. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import type { KernelStatus } from '../../../../server/common/editor/messages.js'
import type { CellError, CellOutput } from '../../../../server/common/report/output.js'
import type { CheckProgress, CheckReport } from '../../../../server/common/report/report.js'
import { NotebookSession, type SessionOptions } from '../../../../server/runtime/execution/session.js'
import { kernelPath } from '../../../bundles.js'

export class Recording {
  readonly session: NotebookSession
  readonly folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  started: string[] = []
  ended: [cell: string, success: boolean | undefined][] = []
  outputs: [cell: string, output: CellOutput][] = []
  progress: CheckProgress[] = []
  statuses: [status: KernelStatus, text?: string][] = []
  stale: readonly string[] = []
  #cells: { id: string; text: string; line: number }[] = []
  #waiting: (() => void)[] = []

  constructor(context: Pick<TestContext, 'after'>, options: Partial<SessionOptions> = {}) {
    this.session = new NotebookSession(
      {
        kernelPath,
        notebook: 'test.protocol.md',
        folder: this.folder,
        memoryLimitBytes: 512 * 2 ** 20,
        trusted: () => true,
        ...options,
      },
      {
        started: (cell) => this.#heard(() => this.started.push(cell)),
        ended: (cell, success) => this.#heard(() => this.ended.push([cell, success])),
        output: (cell, output) => this.#heard(() => this.outputs.push([cell, output])),
        progress: (_cell, progress) => this.#heard(() => this.progress.push(progress as CheckProgress)),
        status: (...status) => this.#heard(() => this.statuses.push(status)),
        stale: (cells) =>
          this.#heard(() => {
            this.stale = cells
          }),
      },
    )
    context.after(async () => {
      await this.session.dispose()
      rmSync(this.folder, { recursive: true })
    })
  }

  #heard(note: () => void): void {
    note()
    for (const resume of this.#waiting.splice(0)) resume()
  }

  /** Resolves as soon as an event of the session makes the condition true. */
  async until(condition: () => boolean): Promise<void> {
    while (!condition()) await new Promise<void>((resolve) => this.#waiting.push(resolve))
  }

  /** Replaces the cells of the notebook. Cells without a name are called a, b, c, ... */
  edit(cells: readonly string[] | { readonly [id: string]: string }): void {
    const entries = Array.isArray(cells)
      ? cells.map((text: string, index) => [String.fromCharCode(97 + index), text] as const)
      : Object.entries(cells as { readonly [id: string]: string })
    this.#cells = entries.map(([id, text], index) => ({ id: `test:${id}`, text, line: 100 * index }))
    this.session.update(this.#cells)
  }

  /** Deletes the recorded events, and runs the given cells, or all. */
  async run(...ids: string[]): Promise<void> {
    this.started = []
    this.ended = []
    this.outputs = []
    const requested = ids.length > 0 ? ids.map((id) => `test:${id}`) : this.#cells.map(({ id }) => id)
    await this.session.run(this.#cells, requested)
  }

  write(file: string, text: string): string {
    const path = join(this.folder, file)
    writeFileSync(path, text)
    return path
  }

  /** Texts that the cells showed and printed, in order. */
  get texts(): string[] {
    return this.outputs.flatMap(([, output]) => (output.type === 'error' ? [] : [textOf(output)]))
  }

  get errors(): CellError[] {
    return this.outputs.flatMap(([, output]) => (output.type === 'error' ? [output.error] : []))
  }

  get reports(): CheckReport[] {
    return this.outputs.flatMap(([, output]) => (output.type === 'check' ? [output.report] : []))
  }

  /** Everything that the cells printed. */
  get printed(): string {
    return this.outputs.map(([, output]) => (output.type === 'stream' ? output.text : '')).join('')
  }
}

const textOf = (output: Exclude<CellOutput, { type: 'error' }>): string => output.text
