import assert from 'node:assert/strict'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { test } from 'node:test'
import {
  killTree,
  launch,
  spawnArguments,
  treeKiller,
} from '../../../../../server/features/programs/processes/launch.js'

test('arguments arrive as they are', async () => {
  const args = ['two words', '"quoted"', 'a&b|c', '%PATH%', '$HOME', 'end\\', '']
  const { stdout } = launch(['node', '-p', 'JSON.stringify(process.argv.slice(1))', ...args], {})
  assert.deepEqual(JSON.parse(await text(stdout)), args)
})

test('a line goes to the shell with its quotes', async () => {
  const { stdout } = launch(`"${process.execPath}" -p "process.argv[1] + process.env.END" "two words"`, { END: '!' })
  assert.equal((await text(stdout)).trim(), 'two words!')
})

test('on Windows, only a line asks for the shell, and no program gets a console window', () => {
  for (const [command, expected] of [
    ['node "my server.mjs"', ['node "my server.mjs"', [], true]],
    [
      ['npx', 'tsx', 'my server.ts'],
      ['npx', ['tsx', 'my server.ts'], false],
    ],
    [
      ['node', 'server.mjs'],
      [process.execPath, ['server.mjs'], false],
    ],
  ] as const) {
    const [file, args, { shell, detached, windowsHide }] = spawnArguments(command, {}, 'win32')
    assert.deepEqual([file, args, shell], expected)
    assert.deepEqual({ detached, windowsHide }, { detached: false, windowsHide: true })
  }
})

test('Windows kills a tree with its own taskkill, and other systems kill a process group', () => {
  const taskkill = ['D:\\Windows\\System32\\taskkill.exe', '/T', '/F', '/PID']
  assert.deepEqual(treeKiller('win32', { SystemRoot: 'D:\\Windows' }), taskkill)
  assert.deepEqual(treeKiller('darwin', {}), [])
  assert.equal(spawnArguments(['server'], {}, 'darwin')[2].detached, true)
})

test('if taskkill fails or is missing, the program itself is killed', async () => {
  for (const killer of [[process.execPath, '-e', 'process.exit(1)'], ['no-such-taskkill']]) {
    const child = launch(['node', '-e', 'console.log(); setInterval(() => {}, 1000)'], {})
    await once(child.stdout, 'data')
    assert.equal(killTree(child, killer), false)
    await once(child, 'close')
    assert.equal(killTree(child, killer), true)
  }
})
