/** Commands that run only some cells of a notebook end as the whole notebook would. */
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { dice } from '../../../runtime/execution/protocols.js'
import { run } from '../program.js'
import { notebook, Project } from './project.js'

const project = new Project()
after(() => project.remove())

test('simulate and validate see what another cell has changed', async () => {
  project.write(
    'a.md',
    notebook(dice, 'rules.limit = 1', "const once = scenario(dice, { name: 'once', duration: 100 })"),
  )
  project.write('log.jsonl', '{"timer": "10", "at": "die1", "context": {"n": 3}}')
  assert.equal((await run('simulate', 'a.md')).code, 1)
  assert.equal((await run('validate', 'a.md', 'log.jsonl')).code, 1)
})

test('--grep reports a check in a block that is no cell', async () => {
  project.write('b.md', `${notebook('1')}\n~~~ts\nawait check(dice)\n~~~\n`)
  assert.equal((await run('run', 'b.md', '--grep=dice', '--shard=1/2', '--types=ignore')).code, 2)
})
