/** Names of the notebooks of the gallery, without `.protocol.md`. */
import { readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'

export const gallery = fileURLToPath(new URL('../../../../notebooks/gallery', import.meta.url))

const names = readdirSync(gallery)
  .filter((file) => file.endsWith('.protocol.md'))
  .map((file) => basename(file, '.protocol.md'))

/** Notebooks in Korean. Tests that run or read code leave them out, because their code is that of the originals. */
export const translations: readonly string[] = names.filter((name) => name.endsWith('.ko'))

export const originals: readonly string[] = names.filter((name) => !name.endsWith('.ko'))

/** The notebooks whose work is counted. */
export const mainLessons: readonly string[] = ['two-generals', 'primary-backup', 'raft', 'map-reduce']

/** Notebooks that CI runs. Each of the others is a part of the long tests. */
export const small: readonly string[] = ['logs-of-a-system', ...mainLessons]

/** The notebook that a part such as `gallery:raft` is about. */
export const subject: string | undefined = process.env.PROTOCOL_NOTEBOOK_SUBJECT

export const fileOf = (name: string): string => join(gallery, `${name}.protocol.md`)
