/** How `grade` finds students and their files, in folders and archives. No submission runs here. */
import assert from 'node:assert/strict'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { after, test } from 'node:test'
import { gzipSync } from 'node:zlib'
import JSZip from 'jszip'
import { packTar } from 'modern-tar'
import { studentLimits, unpack } from '../../../../server/features/grading/archives.js'
import { readAssignment } from '../../../../server/features/grading/assignment.js'
import { Wanted } from '../../../../server/features/grading/candidates.js'
import { studentsIn } from '../../../../server/features/grading/students.js'
import { submissionOf } from '../../../../server/features/grading/submissions.js'
import { labelOf } from '../../../../server/features/grading/tables.js'

const top = mkdtempSync(join(tmpdir(), 'submissions-'))
after(() => rmSync(top, { recursive: true }))

type Files = Record<string, string | Uint8Array>

function folderOf(files: Files): string {
  const folder = mkdtempSync(join(top, 'files-'))
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content)
  }
  return folder
}

const fileOf = (name: string, content: Files[string]): string => join(folderOf({ [name]: content }), name)

function zipOf(files: Files, zip = new JSZip()): Promise<Buffer> {
  for (const [name, content] of Object.entries(files)) zip.file(name, content, { createFolders: false })
  return zip.generateAsync({ type: 'nodebuffer', compression: 'DEFLATE', platform: 'UNIX' })
}

const tarOf = (files: Record<string, string>) =>
  packTar(Object.entries(files).map(([name, body]) => ({ header: { name, size: Buffer.byteLength(body) }, body })))

const starter = 'export const server = 0\n'
const helpers = 'export const stage = () => {}\n'
const work = 'export const server = 1\n'
const other = 'export const server = 2\n'
const notebook = `\`\`\`ts protocol
import { server } from './raft.js' // ←
import { stage } from './lab.js'
\`\`\`

**1. Elect.** A leader.

\`\`\`ts protocol
stage(server)
\`\`\`
`
const handout = { 'raft.protocol.md': notebook, 'raft.ts': starter, 'lab.ts': helpers }
const lab = readAssignment(join(folderOf(handout), 'raft.protocol.md'))

/** A line for each student, with the chosen file and the ignored ones, and a line for the files of nobody. */
async function read(place: string, assignment = lab): Promise<string[]> {
  const [wanted, scratch] = [new Wanted(assignment), folderOf({})]
  const { students, ignored } = await studentsIn(place, wanted, { results: join(place, 'grades'), scratch })
  const lines: string[] = []
  for (const [index, student] of students.entries()) {
    const { work, file, ignored } = await submissionOf(student, assignment, wanted, join(scratch, String(index)))
    if ('path' in work && assignment.specifier) assert.match(work.path, /\.[jt]s$/)
    const others = ignored.map(({ file, reason }) => ` -${file} (${reason})`).join('')
    lines.push(
      `${labelOf({ ...student, late: student.isLate ?? false })}: ${'lack' in work ? work.lack : file}${others}`,
    )
  }
  return ignored.length > 0 ? [...lines, `nobody: ${ignored.map(({ file }) => file).join(' ')}`] : lines
}

test('a student is a folder, a file or an archive', async () => {
  const folder = folderOf({
    ...{ 'kim/Raft.ts': work, 'kim/old/raft.ts': work, 'kim.ts': work, '9.ts': work, 'ng.ts.txt': work },
    ...{
      '10/zip/raft.ts': work,
      '10/__MACOSX/raft.ts': work,
      'lee.tar.gz': gzipSync(await tarOf({ 'a/raft.ts': work })),
    },
    ...{ 'park/notes.txt': 'Sorry.', 'two/a/raft.ts': work, 'two/b/raft.ts': work },
    ...{ 'grades/9.txt': '', '.git/x': '', 'list.csv': '', 'lab.ts': helpers },
  })
  assert.deepEqual(await read(folder), [
    '9: 9.ts',
    '10: zip/raft.ts',
    'kim: Raft.ts -old/raft.ts (not used)',
    'kim.ts: kim.ts',
    'lee: lee.tar.gz/a/raft.ts',
    'ng: ng.ts.txt',
    'park: There is no file raft.ts. -notes.txt (not used)',
    'two: Keep only one of a/raft.ts and b/raft.ts. -a/raft.ts (not used) -b/raft.ts (not used)',
    'nobody: lab.ts list.csv',
  ])
})

test("Canvas's download has a row for each student, as a folder or as an archive", async () => {
  const files = {
    'kimmin_101_9001_raft.ts': work,
    'kimmin_102_9002_raft.ts.txt': work,
    'leeal_LATE_103_9003_raft-1.ts': `import './my_log.js'\n${work}`,
    'leeal_LATE_103_9004_my_log-2.ts': '',
    'leeal_LATE_103_9005_lab-1.ts': helpers,
    'ngbo_104_9006_lab1.zip': await zipOf({ 'lab1/raft.ts': work, '__MACOSX/lab1/._raft.ts': '' }),
    'parkjo_105_text.html': '<p>Sorry.</p>',
    'roe_106_999_raft.ts': other,
    'roe_106_1000_raft-1.ts': work,
    'LATE_anon_a1B2c_9007_raft.ts': work,
  }
  const rows = [
    'anon (a1B2c, late): raft.ts',
    'kimmin (101): raft.ts',
    'kimmin (102): raft.ts.txt',
    'leeal (103, late): raft-1.ts -lab-1.ts (handed out)',
    'ngbo (104): lab1.zip/lab1/raft.ts',
    'parkjo (105): There is no file raft.ts. -text.html (not used)',
    'roe (106): raft-1.ts -raft.ts (a rival that was not judged)',
  ]
  assert.deepEqual(await read(folderOf(files)), rows)
  assert.deepEqual(await read(fileOf('submissions.zip', await zipOf(files))), rows)
})

test("names that only look like Canvas's do not join two students", async () => {
  const folder = folderOf({ 'lab_1_2026_kim.ts': work, 'lab_1_2026_lee.ts': work })
  assert.deepEqual(await read(folder), ['lab_1_2026_kim: lab_1_2026_kim.ts', 'lab_1_2026_lee: lab_1_2026_lee.ts'])
})

test("Moodle's download has a row for each student, with folders or without", async () => {
  const archive = await zipOf({ 'raft.ts': work })
  for (const separator of ['/', '_/', '_']) {
    const files = {
      [`Al Lee_4_assignsubmission_file${separator}raft (1).ts`]: work,
      [`Al Lee_4_assignsubmission_onlinetext${separator}onlinetext.html`]: '',
      [`Al Lee_12_assignsubmission_file${separator}lab1.zip`]: archive,
      [`${'김민준'.normalize('NFD')}_7_assignsubmission_file${separator}raft.ts`]: work,
    }
    const rows = [
      'Al Lee (4): raft (1).ts -onlinetext.html (not used)',
      'Al Lee (12): lab1.zip/raft.ts',
      '김민준 (7): raft.ts',
    ]
    assert.deepEqual(await read(folderOf(files)), rows)
    assert.deepEqual(await read(fileOf('CS1-Raft-5.zip', await zipOf(files))), rows)
  }
})

test('a student whose first name is a dot is no hidden file', async () => {
  for (const separator of ['/', '_']) {
    const names = ['. Wayan_11', '.Made_12', 'Ann Poe_15', '._Ann Poe_15']
    const files = Object.fromEntries(names.map((name) => [`${name}_assignsubmission_file${separator}raft.ts`, work]))
    for (const place of [folderOf(files), fileOf('all.zip', await zipOf(files))])
      assert.deepEqual(await read(place), ['. Wayan (11): raft.ts', '.Made (12): raft.ts', 'Ann Poe (15): raft.ts'])
  }
})

test("a number at the end of a group's name, or at the start of a file's, is no id of Canvas", async () => {
  const cases = {
    'team_1_102_9002_raft.ts team_1_102_9003_log.ts team_2_103_9004_raft.ts': 'team_1 (102), team_2 (103)',
    'team_1_102_9002_raft.ts team_1_102_9003_log.ts': 'team_1 (102)',
    'team_2_103_9004_raft.ts': 'team_2 (103)',
    'team_1_LATE_102_9002_raft.ts team_2_103_text.html': 'team_1 (102, late), team_2 (103)',
    'owls_101_9001_raft.ts room_404_102_9002_raft.ts': 'owls (101), room_404 (102)',
    'kim_7_9001_20261234_raft.ts lee_8_9002_raft.ts': 'kim (7), lee (8)',
    'kim_101_9001_20261234_raft.ts lee_8_9002_1_raft.ts': 'kim (101), lee (8)',
    'lab_1_2026_3001_kim.ts lab_1_2026_3002_lee.ts': 'lab_1_2026_3001_kim, lab_1_2026_3002_lee',
  }
  for (const [names, students] of Object.entries(cases)) {
    const rows = await read(
      fileOf('all.zip', await zipOf(Object.fromEntries(names.split(' ').map((name) => [name, work])))),
    )
    assert.equal(rows.map((row) => row.split(':')[0]).join(', '), students)
  }
})

test('an archive in an archive is opened, within the same limits', async () => {
  const rowOf = async (files: Files) => String(await read(folderOf({ 'kim.zip': await zipOf(files) })))
  const inner = await zipOf({ 'raft.ts': work })
  assert.equal(await rowOf({ 'a.zip': inner, 'b.zip': 'PK' }), 'kim: kim.zip/a.zip/raft.ts -kim.zip/b.zip (unreadable)')
  const deep = await zipOf({ 'b.zip': await zipOf({ 'c.zip': inner }) })
  assert.match(await rowOf({ 'a.zip': deep }), /c\.zip cannot be read: it is inside 3 other archives/)
  const half = await zipOf(Object.fromEntries(Array.from({ length: 500 }, (_, index) => [`${index}.txt`, ''])))
  assert.match(await rowOf({ 'a.zip': half, 'b.zip': half }), /^kim: kim\.zip\/b\.zip cannot be read: .* 1,000 files/)
})

test('files that cannot be code are named, and do not count towards the limits', async () => {
  const pages = Array.from({ length: 1001 }, (_, index) => `coverage/${index}.html`)
  const own = await zipOf({ ...Object.fromEntries(pages.map((name) => [name, ''])), 'raft.ts': work })
  assert.deepEqual(
    await read(fileOf('all.zip', await zipOf({ 'kim_101_9001_a.zip': own, 'lee_102_9002_a.pdf': '' }))),
    [
      `kim (101): a.zip/raft.ts${pages.map((name) => ` -a.zip/${name} (not used)`).join('')}`,
      'lee (102): There is no file raft.ts. -a.pdf (not used)',
    ],
  )
  const large = fileOf('a.tar', await tarOf({ 'demo.MP4': work, 'demo.raw': 'x'.repeat(10_000_001), 'raft.ts': work }))
  const ignored = await unpack(large, folderOf({}), { ...studentLimits, files: 1, bytes: work.length })
  assert.deepEqual(
    ignored.map(({ file }) => file),
    ['demo.MP4', 'demo.raw'],
  )
})

test('an archive holds a class or one student', async () => {
  const rowsOf = async (files: Files) => read(fileOf('all.zip', await zipOf(files)))
  assert.deepEqual(await rowsOf({ 'all/kim/raft.ts': work, 'all/lee.ts': work }), ['kim: raft.ts', 'lee: lee.ts'])
  assert.deepEqual(await rowsOf({ 'lab1/raft.ts': work, 'lab1/try.ts': '' }), [
    'all: all.zip/lab1/raft.ts -all.zip/lab1/try.ts (not used)',
  ])
})

test('the file to judge is found whatever its name', async () => {
  const cases: [Files, string][] = [
    [{ 'solution.txt': work, 'notes.txt': 'We export nothing.' }, 'solution.txt -notes.txt (not used)'],
    [{ 'RAFT.TS': work }, 'RAFT.TS'],
    [{ 'lab.ts': work }, 'lab.ts'],
    [{ 'broken.ts': 'const = ' }, 'broken.ts'],
    [{ 'mine.ts': `import './log.js'\n${work}`, 'log.ts': 'export const log = 1' }, 'mine.ts'],
    [{ 'raft.ts': `\uFEFF${starter}\r\n`, 'raft (1).ts': work }, 'raft (1).ts -raft.ts (not used)'],
    [{ 'raft.ts': '/** Kim */ export const server = 0; // Mine', 'mine.ts': work }, 'mine.ts -raft.ts (not used)'],
    [{ 'raft.ts': work, 'raft-1.ts': other }, 'raft.ts -raft-1.ts (a rival that was not judged)'],
    [
      { 'a.pdf': '', 'copy.ts': `${work}// A copy`, 'raft-final.ts': other, 'raft.ts': work },
      'raft.ts -raft-final.ts (a rival that was not judged) -a.pdf (not used) -copy.ts (not used)',
    ],
    [{ 'raft.ts': "export * from './mine.js'", 'mine.ts': work }, 'raft.ts'],
    [{ 'wide.txt': Buffer.from(`\uFEFF${work}`, 'utf16le') }, 'wide.txt'],
    [handout, 'raft.ts -lab.ts (handed out) -raft.protocol.md (not used)'],
    [{ 'lab (1).ts': `${helpers}// edited` }, 'There is no file raft.ts. -lab (1).ts (handed out)'],
    [{ 'a.ts': work, 'b.ts': work }, 'Keep only one of a.ts and b.ts. -a.ts (not used) -b.ts (not used)'],
  ]
  for (const [files, row] of cases) {
    const own = Object.entries(files).map(([name, content]) => [`kim/${name}`, content])
    assert.deepEqual(await read(folderOf(Object.fromEntries(own))), [`kim: ${row}`])
  }
})

test("in a student's repository, the file beside the notebook is their work, and must exist", async () => {
  const folder = folderOf({ 'kim/raft.protocol.md': notebook, 'kim/raft.ts': work, 'kim/try.ts': '' })
  const own = join(folder, 'kim/raft.protocol.md')
  assert.match((await read(folder, readAssignment(own)))[0], /^kim: raft\.ts /)
  rmSync(join(folder, 'kim/raft.ts'))
  assert.throws(() => readAssignment(own), /needs the file that students edit, but there is no .*raft\.ts or /)
})

test('names in a zip are read as Korean Windows or DOS has written them', async () => {
  const names = { '과제/풀이.ts': 'b0fac1a62fc7aec0cc2e7473', 'Müller.ts': '4d816c6c65722e7473', 'ñú.ts': 'a4a32e7473' }
  for (const [name, hex] of Object.entries(names)) {
    const raw = Buffer.from(hex, 'hex').toString('latin1')
    const standIn = 'Q'.repeat(raw.length)
    const zip = (await zipOf({ [standIn]: work })).toString('latin1').replaceAll(standIn, raw)
    assert.deepEqual(await read(fileOf('kim.zip', Buffer.from(zip, 'latin1'))), [`kim: kim.zip/${name}`])
  }
})

test('all names of a Korean zip are Korean, even one that is valid UTF-8 or outside EUC-KR', async () => {
  const names = { 홍창환: 'c8abc3a2c8af', 김민수: 'b1e8b9cebcf6', 김똠: 'b1e88c63', 갂힣: '8141c652' }
  const raws = Object.values(names).map((hex) => Buffer.from(hex, 'hex').toString('latin1'))
  const standIns = raws.map((raw, index) => `${String(index).padEnd(raw.length, 'Q')}/raft.ts`)
  let zip = (await zipOf(Object.fromEntries([...standIns, 'René/raft.ts'].map((name) => [name, work])))).toString(
    'latin1',
  )
  for (const [index, raw] of raws.entries()) zip = zip.replaceAll(standIns[index], `${raw}/raft.ts`)
  assert.deepEqual(
    await read(fileOf('all.zip', Buffer.from(zip, 'latin1'))),
    ['René', ...Object.keys(names).sort()].map((name) => `${name}: raft.ts`),
  )
})

test("a lesson's notebook is found beside other texts, in either language", async () => {
  const text = '**1. Sum.** Add.\n\n```ts protocol\n1 // ←\n```\n'
  const lesson = readAssignment(fileOf('sum.protocol.md', text))
  const answer = text.replace('1 //', '2 //')
  const folder = folderOf({ 'kim/sum.ko.protocol.md': answer, 'lee/README.md': '# Mine', 'lee/mine.md.txt': answer })
  assert.deepEqual(await read(folder, lesson), ['kim: sum.ko.protocol.md', 'lee: mine.md.txt -README.md (not used)'])
})

test('an archive that cannot be read costs only its student, who learns why', async () => {
  const long = `${work}${Array.from({ length: 2000 }, (_, index) => `// ${index}`).join('\n')}`
  const [zip, tar] = [await zipOf({ 'raft.ts': long }), gzipSync(await tarOf({ 'raft.ts': long }))]
  const locked = Buffer.from(zip)
  locked[zip.indexOf('PK\x01\x02') + 8] |= 1
  const cases: [string, Files[string], RegExp][] = [
    ['cut.zip', zip.subarray(0, -30), /it is damaged/],
    ['garbled.zip', Buffer.from(zip).fill(255, 40, 90), /it is damaged/],
    ['cut.tar.gz', tar.subarray(0, 500), /it is damaged/],
    ['text.gz', gzipSync(long), /it is damaged/],
    ['locked.zip', locked, /it needs a password/],
    ['empty.zip', '', /it is no zip, tar or tar.gz archive/],
    ['other.7z', '7z', /it is no zip, tar or tar.gz archive/],
  ]
  for (const [name, content, reason] of cases) {
    const [kim, lee] = await read(folderOf({ [`kim/${name}`]: content, [`lee/${name}`]: content, 'lee/raft.ts': work }))
    assert.match(kim, new RegExp(`^kim: ${name} cannot be read: ${reason.source}`))
    assert.equal(lee, `lee: raft.ts -${name} (unreadable)`)
  }
  await assert.rejects(read(fileOf('class.zip', 'PK')), /class\.zip cannot be read: it is damaged/)
})

test('an archive is reported as damaged wherever it is cut off', async () => {
  const text = Array.from({ length: 2000 }, (_, index) => `// ${index}`).join('\n')
  const files = { 'a.ts': text, 'node_modules/b.js': text, 'c.ts': text }
  const tar = await tarOf(files)
  for (const archive of [await zipOf(files), tar, gzipSync(tar)]) {
    for (let percent = 2; percent < 95; percent++) {
      const cut = fileOf('cut', archive.subarray(0, (archive.length * percent) / 100))
      await assert.rejects(unpack(cut, folderOf({}), { files: 2, bytes: 2 * text.length }), /it is damaged/)
    }
  }
})

test('a skipped entry of a tar archive does not stall a long one after it', async () => {
  const [folder, long] = [folderOf({}), 'x'.repeat(500_000)]
  await unpack(fileOf('a.tar', await tarOf({ 'a.ts': work, '.DS_Store': 'x', 'b.ts': long })), folder, studentLimits)
  assert.equal(readFileSync(join(folder, 'b.ts'), 'utf8'), long)
})

test('an archive unpacks only within its limits, and clutter does not count', async () => {
  const files = { 'a.ts': '1234', 'node_modules/x/index.js': 'x'.repeat(100_000), 'b.ts': '5678' }
  for (const archive of [fileOf('a.zip', await zipOf(files)), fileOf('a.tar', await tarOf(files))]) {
    assert.deepEqual(await unpack(archive, folderOf({}), { files: 2, bytes: 8 }), [])
    await assert.rejects(unpack(archive, folderOf({}), { files: 1, bytes: 8 }), /more than 1 file/)
    await assert.rejects(unpack(archive, folderOf({}), { files: 2, bytes: 7 }), /more than 7 B/)
  }
  const understated = await zipOf({ 'a.ts': 'x'.repeat(100_000) })
  understated.writeUInt32LE(8, understated.indexOf('PK\x01\x02') + 24)
  await assert.rejects(unpack(fileOf('a.zip', understated), folderOf({}), { files: 1, bytes: 8 }), /it is damaged/)
})

test('no entry of an archive gets outside its folder, and none is a link', async () => {
  const outer = folderOf({})
  const outside = ['../up.ts', 'a\\..\\..\\up.ts', join(outer, 'up.ts')]
  const linking = new JSZip().file('link', '..', { unixPermissions: 0o120777 })
  const zip = await zipOf(Object.fromEntries([...outside, 'a\\raft.ts'].map((name) => [name, work])), linking)
  const ignored = await unpack(fileOf('a.zip', zip), join(outer, 'zip'), { files: 9, bytes: 999 })
  assert.deepEqual(ignored, [
    { file: 'link', reason: 'a link' },
    ...outside.map((file) => ({ file, reason: 'outside the archive' })),
  ])
  assert.equal(readFileSync(join(outer, 'zip/a/raft.ts'), 'utf8'), work)
  const tar = await packTar([
    { header: { name: 'link', type: 'symlink', linkname: '..', size: 0 } },
    { header: { name: 'link/up.ts', size: work.length }, body: work },
  ])
  await unpack(fileOf('a.tar', tar), join(outer, 'tar'), { files: 9, bytes: 999 })
  assert.ok(!existsSync(join(outer, 'up.ts')))
})

test("a link to a folder is not followed in a student's folder", async () => {
  const folder = folderOf({ 'kim/raft.ts': work })
  symlinkSync(folder, join(folder, 'kim/all'), 'junction')
  assert.deepEqual(await read(folder), ['kim: raft.ts -all (a link)'])
})
