import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { type TestContext, test } from 'node:test'
import { exercisesIn, parseNotebook } from '../../../../notebooks/format/index.js'
import { importersOf } from '../../../../server/runtime/language/importers.js'

/** Writes the files. @returns a function that lists the importers of one */
function projectOf(context: TestContext, files: { readonly [path: string]: string }): (file: string) => string[] {
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  context.after(() => rmSync(folder, { recursive: true }))
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  return (file) => importersOf(join(folder, file)).map(({ path, isLab }) => `${basename(path)}${isLab ? ' (lab)' : ''}`)
}

const notebookOf = (code: string) => `\`\`\`ts protocol\n${code}\n\`\`\`\n`

test('a notebook is an importer of a file only if an import leads to that very file', (context) => {
  const importers = projectOf(context, {
    'lock.ts': '',
    'src/lock.ts': '',
    'above.protocol.md': notebookOf("import { lock } from './src/lock.js' // ←"),
    'beside.protocol.md': notebookOf("import { lock } from './lock.js'\nconst size = 1 // ←"),
    'comment.protocol.md': notebookOf("// import { lock } from './lock.js'"),
  })
  assert.deepEqual(importers('lock.ts'), ['beside.protocol.md'])
  assert.deepEqual(importers('src/lock.ts'), ['above.protocol.md (lab)'])
})

test('the labs that release 0.4.0 has handed out are labs, with stages', (context) => {
  const labs = resolve(import.meta.dirname, '../../../../../test/system/promises/fixtures/0.4.0-a9834776/labs')
  for (const name of readdirSync(labs).map((file) => basename(file, '.json'))) {
    const { files } = JSON.parse(readFileSync(join(labs, `${name}.json`), 'utf8'))
    const importers = projectOf(context, files)
    assert.deepEqual(importers(`handout/${name}.ts`), [`${name}.protocol.md (lab)`])
    assert.deepEqual(importers('handout/lab.ts'), [`${name}.protocol.md`])
    assert.ok(exercisesIn(parseNotebook(files[`handout/${name}.protocol.md`]).cells).size >= 3)
  }
})
