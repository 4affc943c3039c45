/**
 * Runs notebooks with the default settings of the command line. A wrong protocol must fail, and its corrected twin must
 * pass, which shows that the failure comes from the mistake.
 */
import assert from 'node:assert/strict'
import { cpSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, type TestContext, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import type { ExitCode } from '../../../server/frontends/terminal/result.js'
import { type RunOptions, runNotebook } from '../../../server/frontends/terminal/run/runNotebook.js'
import { Terminal } from '../../../server/frontends/terminal/terminal.js'
import { TypeService } from '../../../server/runtime/language/types/typeServiceThread.js'
import { typesLayout } from '../../../server/runtime/language/types/typesLayout.js'
import { kernelPath, typeService } from '../../bundles.js'

const root = fileURLToPath(new URL('../../../..', import.meta.url))
const fixtures = join(root, 'test/system/defaults/fixtures')

/** Replaces a text that occurs exactly once in the notebook, or in the given file beside it. */
type Edit = readonly [before: string, after: string, file?: string]

interface Outcome {
  readonly code: ExitCode
  /** Matches the output, in which each run of white space is one space. */
  readonly output: RegExp
  /** Further assertions, for example on the files that the run has left in its folder. */
  readonly inspect?: (run: { readonly folder: string; readonly output: string }) => void
}

/** A wrong protocol has a twin, which must exit with 0. A right one needs none. */
type Case = Outcome &
  ({ readonly code: 0; readonly twin?: readonly Edit[] } | { readonly twin: readonly Edit[] }) & {
    /** Other versions of the notebook, by their titles. */
    readonly variants?: Readonly<Record<string, Outcome & { readonly edits: readonly Edit[] }>>
  }

/** Declares tests for each `fixtures/NAME.protocol.md`. The files `fixtures/NAME-*.ts` are copied with it. */
export function testCases(cases: Readonly<Record<string, Case>>): void {
  // Loading the compiler costs as much as a run, so the notebooks share it.
  let service: TypeService | undefined
  const types = () => (service ??= new TypeService({ ...typeService, failed: assert.fail }))
  after(() => service?.dispose())
  for (const [name, { twin, variants = {}, ...outcome }] of Object.entries(cases)) {
    const declare = (title: string, edits: readonly Edit[], { code, output, inspect }: Outcome) =>
      test(title, async (context) => {
        const folder = editedCopy(context, name, edits)
        const { ran, text } = await run(join(folder, `${name}.protocol.md`), { types })
        assert.equal(ran.code, code, text)
        const flat = text.replace(/\s+/g, ' ')
        assert.match(flat, output)
        inspect?.({ folder, output: flat })
      })
    declare(`${name} exits with ${outcome.code}`, [], outcome)
    if (twin) declare(`${name} passes once it is corrected`, twin, { code: 0, output: /as expected/ })
    for (const [title, variant] of Object.entries(variants)) declare(`${name}: ${title}`, variant.edits, variant)
  }
}

/** Copies a case into a folder that lasts as long as the test. @returns the folder */
export function editedCopy(context: TestContext, name: string, edits: readonly Edit[] = []): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'protocol-notebook-')))
  context.after(() => rmSync(folder, { recursive: true }))
  const notebook = `${name}.protocol.md`
  const modules = readdirSync(fixtures).filter((file) => file.startsWith(`${name}-`) && file.endsWith('.ts'))
  for (const file of [notebook, ...modules]) cpSync(join(fixtures, file), join(folder, file))
  for (const [before, replacement, file = notebook] of edits) {
    const parts = readFileSync(join(folder, file), 'utf8').split(before)
    assert.equal(parts.length, 2, `${file} must have this text once: ${before}`)
    writeFileSync(join(folder, file), parts.join(replacement))
  }
  return folder
}

/** Runs a notebook as the command line does. `text` is all that it prints. */
export async function run(file: string, more: Partial<RunOptions>) {
  let text = ''
  const stream = { write: (more: string) => (text += more) }
  const terminal = new Terminal(stream, stream, false)
  const ignore = () => {}
  const { signal } = new AbortController()
  const options = { kernelPath, parts: typesLayout(root).parts, memoryLimitBytes: 2 ** 32, signal, ...more }
  const ran = await runNotebook(file, options, {
    output: (place, output) => terminal.output(place, output),
    error: (error, frames) => terminal.error(error, frames),
    typeError: (error) => terminal.typeError(error),
    warning: (subject, thrown) => terminal.notice(`warning: ${subject}: ${(thrown as Error).message}`),
    progress: ignore,
    updated: ignore,
    started: ignore,
    ended: ignore,
  })
  terminal.summary(ran!.result)
  return { ran: ran!, text }
}
