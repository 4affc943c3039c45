/** Records the examples of a release's page on simulation as a notebook without prose, with the files that they import. */
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'

export function recordExamples(clone, commit, folder) {
  const read = (file) => execFileSync('git', ['show', `${commit}:docs/${file}`], { encoding: 'utf8', cwd: clone })
  const cells = read('simulation.md').match(/^```ts protocol\n.*?^```\n/gms)
  const notebook = cells.join('\n')
  fs.writeFileSync(path.join(folder, 'simulation.protocol.md'), notebook)
  fs.mkdirSync(path.join(folder, 'examples'), { recursive: true })
  for (const [, name] of notebook.matchAll(/from '\.\/(examples\/.*)\.js'/g))
    fs.writeFileSync(path.join(folder, `${name}.ts`), read(`${name}.ts`))
}
