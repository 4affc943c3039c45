/** `protocol-notebook tla FILE`: writes a protocol as a TLA+ module, for a second opinion by TLC. */

import { join } from 'node:path'
import { number } from '../../common/util/amounts.js'
import { printable } from '../../common/util/printable.js'
import type { CommandLineOptions } from '../../frontends/terminal/commands.js'
import { Inputs } from '../../frontends/terminal/dependencies/inputs.js'
import { pollSignals } from '../../frontends/terminal/ending/ending.js'
import { killable } from '../../frontends/terminal/ending/processEnding.js'
import { makeFolder, writeWhole } from '../../runtime/execution/files.js'
import { loadProtocol } from '../../runtime/execution/loadedProtocol.js'
import { foreignText, isForeign, matching, sealed, unedited } from '../../runtime/execution/ownFiles.js'
import type { TlaCommand } from './arguments.js'
import { tlaOf } from './module.js'

const isModule = unedited(matching(/^---- MODULE \w+ ----\n.*\n\\\* The tables have the steps of single nodes\./))
const isConfig = unedited(
  matching(/^INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE\nALIAS Shown\nINVARIANT TablesAreComplete\n/),
)

/** @returns the exit code */
export async function writeTla(
  { file, protocol: wanted, folder }: TlaCommand,
  { out, signal }: Pick<CommandLineOptions, 'out' | 'signal'>,
): Promise<0 | 130> {
  await pollSignals(signal)
  if (signal.aborted) return 130
  const { protocol, name, text, config, states, leftOut, properties } = await killable(async () => {
    const { protocol } = await loadProtocol(file, wanted)
    return { protocol, ...tlaOf(protocol) }
  })
  const outputs = [
    { path: join(folder, `${name}.tla`), content: text, isOwn: isModule },
    { path: join(folder, `${name}.cfg`), content: config, isOwn: isConfig },
  ]
  const inputs = new Inputs([file])
  const read = outputs.find(({ path }) => inputs.has(path))
  if (read) throw new Error(`This command reads ${read.path}; name another folder with --folder.`)
  const foreign = outputs.find(({ path, isOwn }) => isForeign(path, isOwn))
  if (foreign) throw new Error(foreignText(foreign.path, 'name another folder with --folder'))
  makeFolder(folder)
  for (const { path, content } of outputs)
    writeWhole(
      path,
      sealed(content, (words) => `\\* ${words}`),
    )
  const goals = properties.filter(({ isGoal }) => isGoal).map(({ name }) => `“${name}”`)
  const lines = [
    `"${protocol.name}" is in ${join(folder, `${name}.tla`)}, and what TLC has to check in ${name}.cfg.`,
    `TLC should find ${number(states)} distinct states: java -cp tla2tools.jar tlc2.TLC ${name}`,
    ...leftOut.map(({ name, reason }) => `Without “${name}”, because ${reason}.`),
    ...(goals.length > 0 ? [`${name}.cfg says how to let TLC reach ${goals.join(', ')}.`] : []),
  ]
  out.write(`${lines.map(printable).join('\n')}\n`)
  return 0
}
