/** `protocol-notebook handout FILE FOLDER`: copies a lab or a lesson for students, with the files that it needs. */

import { existsSync, readFileSync, statSync } from 'node:fs'
import { basename, dirname, join, relative, resolve } from 'node:path'
import { forStudents, picturesForStudents, readText } from '../../../notebooks/format/index.js'
import { listed } from '../../common/util/amounts.js'
import { printable } from '../../common/util/printable.js'
import type { CommandLineOptions } from '../../frontends/terminal/commands.js'
import { dependenciesOf } from '../../frontends/terminal/dependencies/dependencies.js'
import { stopOf } from '../../frontends/terminal/ending/ending.js'
import type { ExitCode } from '../../frontends/terminal/result.js'
import { makeFolder, writeWhole } from '../../runtime/execution/files.js'
import { isNotebook } from '../../runtime/language/notebookFile.js'
import { isReallyWithin, isWithin, projectFolder } from '../../runtime/language/project/projectFolder.js'
import type { HandoutCommand } from './arguments.js'
import { readAssignment } from './assignment.js'
import { judge } from './judge.js'

const timeoutSeconds = 120

/** @returns the exit code */
export async function handOut(
  { file, folder, memoryLimitBytes }: HandoutCommand,
  { out, signal, kernelPath, parts }: CommandLineOptions,
): Promise<ExitCode> {
  const assignment = readAssignment(file)
  const handout = handoutOf(file)
  const names = [...handout.keys()]
  const taken = names.map((name) => join(folder, name)).find(existsSync)
  if (taken) throw new Error(`${taken} already exists. Name a new folder.`)
  if (assignment.specifier) {
    const how = { kernelPath, parts, signal, memoryLimitBytes, timeoutSeconds }
    const judged = await judge(assignment, assignment.tasks, { path: assignment.edited }, how)
    if (signal.aborted) return stopOf(signal).code
    const passed = judged.flatMap(({ grade }) => (grade.status === 'passed' ? grade.task : []))
    if (passed.length > 0)
      throw new Error(`${basename(assignment.edited)} passes ${listed(passed)}. Put the starter back in its place.`)
  }
  for (const [name, content] of handout) {
    makeFolder(dirname(join(folder, name)))
    writeWhole(join(folder, name), content)
  }
  out.write(`${printable(`Wrote ${listed(names)} into ${folder}. Students hand in ${basename(assignment.edited)}.`)}\n`)
  return 0
}

/** The files that students get, by their paths from the notebook's folder. */
export function handoutOf(file: string): Map<string, string | Uint8Array> {
  const home = dirname(resolve(file))
  const names = filesOf(resolve(file)).map((path) => relative(home, path))
  const outside = names.find((name) => !isWithin(join(home, name), home))
  if (outside) throw new Error(`${file} imports ${outside}, which is outside its folder. Move that file there.`)
  const linked = names.slice(1).find((name) => !isReallyWithin(join(home, name), projectFolder(home)))
  if (linked)
    throw new Error(`${file} needs ${linked}, which is a link that leads out of the project. Put a copy there.`)
  const contentOf = (name: string) => {
    const bytes = readFileSync(join(home, name))
    const isCopied = (link: string) => names.includes(join(dirname(name), link))
    return isNotebook(name) ? forStudents(readText(bytes, name), isCopied) : bytes
  }
  return new Map(names.map((name) => [name, contentOf(name)]))
}

/** The notebook, its imports, and the logs, programs and pictures that it names. */
function filesOf(notebook: string): string[] {
  const home = dirname(notebook)
  const dependencies = dependenciesOf(notebook)
  const pictures = picturesForStudents(readText(readFileSync(notebook), notebook)).map((path) => resolve(home, path))
  const named = [...dependencies.logs, ...dependencies.mentioned(), ...pictures].filter(
    (path) => isWithin(path, home) && existsSync(path) && statSync(path).isFile(),
  )
  return [...new Set([notebook, ...dependencies.imports.map(({ found }) => found.path), ...named])]
}
