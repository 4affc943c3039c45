/** Each check runs in a new process, because an earlier one would have loaded the code for it. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'

const urlOf = (specifier: string) => JSON.stringify(import.meta.resolve(specifier))

function checkAlone(property: string): { verdict: string; scripts: string[] } {
  const program = `
    import { Session } from 'node:inspector'
    import { createMachine } from ${urlOf('xstate')}
    import { protocol } from ${urlOf('../../../../protocols/model/index.js')}
    import { check } from ${urlOf('../../../../server/engine/checker/index.js')}
    const machine = createMachine({ initial: 'a', states: { a: { after: { 1: 'b' } }, b: {}, c: {} } })
    const properties = ({ always, eventually }) => ({ claim: ${property} })
    const { verdict } = await check(protocol({ name: 'small', nodes: { node: { machine } }, properties }))
    const scripts = []
    const session = new Session()
    session.connect()
    session.on('Debugger.scriptParsed', ({ params }) => scripts.push(params.url))
    session.post('Debugger.enable')
    console.log(JSON.stringify({ verdict, scripts }))`
  return JSON.parse(execFileSync(process.execPath, ['--input-type=module'], { input: program, encoding: 'utf8' }))
}

test('a small check that holds loads no feature, and nothing that explains a run', () => {
  const { verdict, scripts } = checkAlone("always(({ node }) => !node[0].matches('c'))")
  assert.equal(verdict, 'holds')
  const unneeded = /\/server\/(features|engine\/(history|traces\/reason))\//
  assert.deepEqual(
    scripts.filter((url) => unneeded.test(url)),
    [],
  )
})

for (const kind of ['always', 'eventually'])
  test(`a violation of \`${kind}\` loads the writer of traces`, () => {
    const { verdict, scripts } = checkAlone(`${kind}(({ node }) => node[0].matches('c'))`)
    assert.equal(verdict, 'violated')
    assert.ok(scripts.some((url) => url.endsWith('/traces/writer.js')))
  })
