import { fileURLToPath } from 'node:url'
import { commandLine } from '../../../../server/frontends/terminal/commandLine.js'
import type { CommandLineOptions } from '../../../../server/frontends/terminal/commands.js'
import { typesLayout } from '../../../../server/runtime/language/types/typesLayout.js'
import { kernelPath, typeService } from '../../../bundles.js'

const root = fileURLToPath(new URL('../../../../..', import.meta.url))

/** Runs a command that needs no kernel. */
export const run = (...args: string[]) => runUntil(new AbortController().signal, ...args)

/** @param signal interrupts the command */
export const runUntil = (signal: AbortSignal, ...args: string[]) => runWith({ signal }, ...args)

/** Runs a command that may need a kernel. */
export async function runWith(options: Partial<CommandLineOptions>, ...args: string[]) {
  const written = { out: '', errors: '' }
  const code = await commandLine({
    ...{
      args,
      kernelPath,
      viewerPath: '',
      chartWorkerPath: '',
      version: '',
      colours: false,
    },
    types: typeService,
    parts: typesLayout(root).parts,
    out: { write: (text) => (written.out += text) },
    errors: { write: (text) => (written.errors += text) },
    signal: new AbortController().signal,
    packageFolder: root,
    ...options,
  })
  return { code, ...written }
}
