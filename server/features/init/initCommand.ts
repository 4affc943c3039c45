/** `protocol-notebook init FILE`: writes a notebook that checks a machine or a function of the file. */

import { readFileSync, statSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { readText } from '../../../notebooks/format/encoding.js'
import { type FileMachine, mayHaveMachines, type TrialStage } from '../../common/editor/firstNotebook.js'
import { listed } from '../../common/util/amounts.js'
import { printable, printableLines } from '../../common/util/printable.js'
import type { CommandLineOptions } from '../../frontends/terminal/commands.js'
import { fault } from '../../frontends/terminal/ending/fault.js'
import { isTooDeep } from '../../frontends/terminal/machineIndexOf.js'
import { writeNew } from '../../runtime/execution/files.js'
import { tooDeep } from '../../runtime/language/cells.js'
import { compilerPath, typesAreOff } from '../../runtime/language/types/compilerPath.js'
import { TypeService } from '../../runtime/language/types/typeServiceThread.js'
import type { InitCommand } from './arguments.js'
import { proposeNotebook, type TrialOptions } from './firstNotebook.js'
import { proposeFunctionNotebook } from './functions/functionNotebook.js'
import { handlersInText } from './functions/reading/fileHandlers.js'

const memoryLimitBytes = 2 * 1024 ** 3

const stageTexts: Record<TrialStage, string> = {
  trying: 'Trying the proposed values…',
  sampling: 'Looking for errors far from the start…',
  reaching: 'Looking for ways into more states…',
  bounding: 'Looking for a bound within which the check ends…',
  unloadable: 'The file fails to load, or has side effects while it loads, so the values are untried.',
}

/** @returns the exit code */
export async function init(
  { file, machine, function: name, 'no-trial': skipsTrial }: InitCommand,
  { out, errors, types, signal, kernelPath }: CommandLineOptions,
): Promise<0 | 2 | 130> {
  try {
    if (!statSync(file, { throwIfNoEntry: false })?.isFile()) throw new Error(`There is no file ${file}.`)
    if (!/\.([mc]?[jt]s|[jt]sx)$/.test(file))
      throw new Error(`init takes a TypeScript or JavaScript file, not ${file}.`)
    if (machine !== undefined && name !== undefined) throw new Error('Give either --machine or --function.')
    const path = resolve(file)
    const text = readText(readFileSync(path), file)
    const isFunction =
      name !== undefined || (machine === undefined && !mayHaveMachines(text) && handlersInText(path, text).length > 0)
    const service = new TypeService(types)
    signal.addEventListener('abort', () => void service.dispose())
    const options: TrialOptions = {
      kernel: { kernelPath, memoryLimitBytes, trusted: () => !skipsTrial },
      signal,
      progress: (stage) => errors.write(`${stageTexts[stage]}\n`),
    }
    const proposal = isFunction
      ? proposeFunctionNotebook(service, { path, ...(name !== undefined && { name }) }, options)
      : proposeNotebook(service, { path, ...(machine !== undefined && { machine }) }, options)
    const answer = await proposal.finally(() => service.dispose())
    if (signal.aborted) return 130
    if (!answer) throw new Error(compilerPath() ? `TypeScript ended while it read ${file}.` : typesAreOff)
    if ('machines' in answer) throw new Error(refusal(file, machine, answer.machines))
    if ('functions' in answer) throw new Error(functionRefusal(file, name, answer.functions))
    if ('install' in answer)
      throw new Error(`A check of SQL needs PGlite. Install it, and try again: ${answer.install}`)
    const subject = isFunction ? 'function' : 'machine'
    const notebook = join(dirname(file), basename(answer.path))
    const run = `protocol-notebook run ${/^[\w./\\:@-]+$/.test(notebook) ? notebook : `"${notebook}"`}`
    try {
      writeNew(notebook, answer.text)
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
      throw new Error(`${notebook} already exists. Delete it to start again, or check the ${subject} with: ${run}`)
    }
    out.write(`Wrote ${printable(notebook)}. Check the ${subject} with: ${printable(run)}\n`)
    return 0
  } catch (error) {
    errors.write(`protocol-notebook: ${printableLines(isTooDeep(error) ? `${file}: ${tooDeep}` : fault(error))}\n`)
    return 2
  }
}

function refusal(file: string, wanted: string | undefined, machines: readonly FileMachine[]): string {
  const [first] = machines
  const names = listed(machines.map(({ name }) => name))
  if (!first)
    return `${file} has no XState machine. Name the file that calls createMachine, or a function with --function.`
  if (wanted !== undefined && first.name !== wanted) return `${file} has no machine "${wanted}"; it has ${names}.`
  if (!first.obstacle) return `${file} has several machines: ${names}. Choose one, as in --machine ${first.name}.`
  const hidden = machines.find(({ obstacle }) => obstacle === 'notExported')
  return hidden
    ? `${hidden.name} in ${file} is not exported, so a notebook cannot import it. Write "export" before its declaration.`
    : `The machine in ${file} is created inside other code, so a notebook cannot import it. Move it to an exported constant, or to an exported function that returns it.`
}

function functionRefusal(file: string, wanted: string | undefined, names: readonly string[]): string {
  if (names.length === 0) return `${file} exports no function that uses PostgreSQL or Redis.`
  const choice = `Choose one, as in --function ${/\s/.test(names[0]) ? `"${names[0]}"` : names[0]}.`
  if (wanted === undefined) return `${file} has several functions: ${listed(names)}. ${choice}`
  return `"${wanted}" is not one of the functions in ${file} that use PostgreSQL or Redis: ${listed(names)}. ${choice}`
}
