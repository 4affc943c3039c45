/** The notebook that `npm start` opens. */
import { galleryText } from './scene.mjs'

export const openRaftLesson = (code) => code.open('raft.protocol.md', galleryText('raft.protocol.md'))

/** Code of the first cell that contains a text. */
export const raftCell = (text) =>
  [...galleryText('raft.protocol.md').matchAll(/^```ts protocol.*?\n(.*?)\n```/gms)]
    .map(([, code]) => code)
    .find((code) => code.includes(text))
