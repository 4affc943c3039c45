/** The notebook that `npm start` opens. */
import { galleryText } from './scene.mjs'

export const openRaftLesson = (code) => code.open('raft.protocol.md', galleryText('raft.protocol.md'))

/** Code of the first cell that contains a text. */
export const raftCell = (text) =>
  [...galleryText('raft.protocol.md').matchAll(/^```ts protocol.*?\n(.*?)\n```/gms)]
    .map(([, code]) => code)
    .find((code) => code.includes(text))

/** The numbered steps of the lesson's challenge, up to *Play*. */
export async function prepareTwoLeaders(cluster) {
  await cluster.choose('server3', 'Isolate')
  await cluster.choose('server1', 'Fire electionTimeout')
  await cluster.stepUntil('server1 leader')
  await cluster.choose('server2', 'Crash')
  await cluster.choose('server2', 'Restart')
  await cluster.press('Heal')
  await cluster.choose('server1', 'Isolate')
  await cluster.choose('server3', 'Fire electionTimeout')
}
