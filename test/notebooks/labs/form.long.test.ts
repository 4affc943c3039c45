import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { readLabs, studentsText } from '../../../extension/gallery/labs.js'
import { readAssignment } from '../../../server/features/grading/assignment.js'
import { handoutOf } from '../../../server/features/grading/handoutCommand.js'
import { withoutCommentTexts } from '../gallery/comments.js'
import { gallery, originals } from '../gallery/notebooks.js'
import { labNames, labs } from './names.js'

for (const name of labNames) {
  test(`the lab ${name} has three to five stages, and the same code in Korean`, () => {
    const [english, korean] = ['', '.ko'].map((language) => {
      const { cells, tasks, edited } = readAssignment(join(labs, `${name}${language}.protocol.md`))
      return { code: cells.map(({ text }) => withoutCommentTexts(text)), stages: tasks.map(({ name }) => name), edited }
    })
    assert.deepEqual(korean, english)
    assert.equal(english.edited, join(labs, `${name}.ts`))
    assert.ok(english.stages.length >= 3 && english.stages.length <= 5)
  })

  test(`the lab ${name} names the files of its reading, because a handout has no links to them`, () => {
    for (const language of ['', '.ko']) {
      const [introduction] = readFileSync(join(labs, `${name}${language}.protocol.md`), 'utf8').split('\n## ')
      const files = [...introduction.matchAll(/\(\.\.\/gallery\/([^)]+)\)/g)].map(([, file]) => file)
      assert.ok(files.length > 0)
      for (const path of ['node_modules/protocol-notebook/notebooks/gallery', ...files])
        assert.ok(introduction.includes(`\`${path}\``), path)
    }
  })
}

test("the editor's gallery lists every lab, and copies it as handout does", async () => {
  const read = (file: string) => readFileSync(join(labs, file), 'utf8')
  const { notebooks } = await readLabs(readdirSync(labs), async (file) => read(file))
  assert.deepEqual(notebooks.map(({ name }) => name).sort(), [...labNames].sort())
  for (const lab of notebooks) {
    assert.ok(originals.includes(lab.lesson), lab.name)
    assert.deepEqual(
      lab.editions.map(({ language }) => language),
      ['en', 'ko'],
    )
    for (const { file } of lab.editions) {
      assert.equal(lab.stages, readAssignment(join(labs, file)).tasks.length)
      const copied = [[file, studentsText(lab, read(file))], ...lab.files!.map((path) => [path, read(path)])]
      const handedOut = [...handoutOf(join(labs, file))].map(([path, content]) => [path, String(content)])
      assert.deepEqual(Object.fromEntries(copied), Object.fromEntries(handedOut))
    }
  }
})

test('the course lists the core path of the gallery in its order, and every lab', () => {
  const course = readFileSync(join(labs, '../../docs/course.md'), 'utf8')
  const rows = [...course.matchAll(/^\| (?:\d+ \| )?\[[^\]]+\]\(\.\.\/notebooks\/(\w+)\/([\w-]+)\.protocol\.md\)/gm)]
  const listedIn = (folder: string) => rows.flatMap(([, place, name]) => (place === folder ? name : []))
  const topics: { notebooks: { name: string; core?: number }[] }[] = JSON.parse(
    readFileSync(join(gallery, 'gallery.json'), 'utf8'),
  )
  const core = topics.flatMap(({ notebooks }) => notebooks.filter(({ core }) => core))
  assert.deepEqual(
    listedIn('gallery'),
    core.sort((one, other) => one.core! - other.core!).map(({ name }) => name),
  )
  assert.deepEqual(listedIn('labs').sort(), [...labNames].sort())
})
