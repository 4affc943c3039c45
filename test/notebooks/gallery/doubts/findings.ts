/** What `doubt` finds in a notebook, as text. Only states limit it, so the load of the machine does not matter. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import type { DoubtReport } from '../../../../server/common/report/doubt.js'
import { Recording } from '../../../server/runtime/execution/recording.js'
import { gallery } from '../notebooks.js'
import { subjects } from './subjects.js'

const root = join(gallery, '../..')
const defaultStates = 2000

export const acceptedFile = (name: string): string =>
  join(root, 'test/notebooks/gallery/doubts/accepted', `${name}.txt`)

export async function findingsOf(context: Pick<TestContext, 'after'>, name: string): Promise<string> {
  const isPage = name === 'parts'
  const kernel = new Recording(context, { memoryLimitBytes: 2 ** 31, ...(!isPage && { folder: gallery }) })
  if (isPage) kernel.write('parts.protocol.md', readFileSync(join(root, 'docs/examples/parts.protocol.md'), 'utf8'))
  const texts: string[] = []
  for (const [names, protocol, states = defaultStates] of subjects[name]) {
    // With `expect` there is no time limit, except on the random searches for undeclared faults.
    kernel.edit([
      `import * as kit from 'protocol-notebook'
      import { ${names} } from './${name}.protocol.md'
      await kit.doubt(${protocol}, { states: ${states}, threads: 1, faults: false, expect: [] })`,
    ])
    await kernel.run()
    assert.deepEqual(kernel.errors, [])
    const [report] = kernel.outputs.flatMap(([, output]) => (output.type === 'doubt' ? [output.report] : []))
    assert.deepEqual(report.impossibleFaults, [])
    texts.push(textOf(report))
  }
  return texts.join('\n')
}

function textOf({ protocol, mutants, bounds }: DoubtReport): string {
  const alive = mutants.filter(({ outcome }) => outcome !== 'killed')
  return [
    `${protocol}: ${mutants.length - alive.length} of ${mutants.length} killed`,
    ...alive.map(({ outcome, name, raise }) => `${outcome} | ${name}${raise ? ` | ${raise}` : ''}`),
    ...bounds.map(({ outcome, name }) => `with ${name} | ${outcome}`),
    '',
  ].join('\n')
}
