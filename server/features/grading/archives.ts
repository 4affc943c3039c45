/** Unpacks zip and tar archives. Only plain files are written, so no link can lead a later entry out of the folder. */
import { createReadStream, createWriteStream } from 'node:fs'
import { dirname, join } from 'node:path'
import { PassThrough } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { createGunzip } from 'node:zlib'
import { createTarDecoder } from 'modern-tar'
import { openPromise } from 'yauzl'
import { bytes, plural } from '../../common/util/amounts.js'
import { errorMessage } from '../../common/util/errors.js'
import { makeFolder } from '../../runtime/execution/files.js'
import { mayBeCode } from './candidates.js'
import { type Ignored, isClutter, linkReason } from './folders.js'
import { looksKorean, nameOf } from './zipNames.js'

/** The most that an archive may hold when it is unpacked, apart from clutter. */
export interface Limits {
  readonly files: number
  readonly bytes: number
  /** Skips files that cannot be code. Not for a class, where such a file may be the only sign of a student. */
  readonly isOnlyCode?: boolean
}

export const studentLimits: Limits = { files: 1000, bytes: 100 * 2 ** 20, isOnlyCode: true }
export const classLimits: Limits = { files: 100_000, bytes: 2 * 2 ** 30 }
export const noUsage = (): { files: number; bytes: number } => ({ files: 0, bytes: 0 })

export const archiveEnding = /\.(zip|tar|tar\.gz|tgz|gz|7z|rar|(tar\.)?(bz2|xz))$/i

interface Entry {
  readonly name: string
  readonly kind: 'file' | 'folder' | 'link'
  /** Unpacked size. Both libraries refuse content that is longer. */
  readonly size: number
  open(): Promise<AsyncIterable<Uint8Array>>
}

/**
 * @param used counts what is unpacked, for archives that share their limits
 * @returns the entries that are left out
 * @throws Error with a clause that says why the archive cannot be read
 */
export async function unpack(archive: string, folder: string, limits: Limits, used = noUsage()): Promise<Ignored[]> {
  const ignored: Ignored[] = []
  makeFolder(folder)
  for await (const { name, kind, size, open } of entriesOf(archive)) {
    const parts = name.split(/[\\/]/).filter((part) => part !== '' && part !== '.')
    const leadsOut = parts.includes('..') || /^([a-z]:)?[\\/]/i.test(name)
    if (kind === 'folder' || (!leadsOut && parts.some(isClutter))) continue
    const isSkipped = limits.isOnlyCode && !archiveEnding.test(name) && !mayBeCode(name, size)
    // Even a list of names needs a limit.
    if (isSkipped && ignored.length < classLimits.files) {
      ignored.push({ file: parts.join('/').normalize(), reason: 'not used' })
      continue
    }
    if (++used.files > limits.files) throw new Error(`it has more than ${plural(limits.files, 'file')}`)
    used.bytes += size
    if (used.bytes > limits.bytes) throw new Error(`it unpacks to more than ${bytes(limits.bytes)}`)
    if (leadsOut || kind === 'link') {
      ignored.push({ file: name, reason: leadsOut ? 'outside the archive' : linkReason })
      continue
    }
    const path = join(folder, ...parts.map(portable))
    makeFolder(dirname(path))
    await pipeline(await open(), createWriteStream(path)).catch((error) => {
      throw error.syscall ? error : damaged(error)
    })
  }
  return ignored
}

/** A name that every system accepts. */
const portable = (name: string): string => name.normalize().replace(/[\p{Cc}:*?"<>|]/gu, '_')

const damaged = (error: unknown): Error => new Error(`it is damaged (${errorMessage(error).replace(/\.$/, '')})`)

/** The first bytes determine the format, because people rename archives. */
async function* entriesOf(archive: string): AsyncGenerator<Entry> {
  const [first = Buffer.alloc(0)] = await createReadStream(archive, { end: 511 }).toArray()
  const start = first.toString('latin1')
  const isZip = start.startsWith('PK')
  const isGzip = start.startsWith('\x1f\x8b')
  if (!isZip && !isGzip && !start.startsWith('ustar', 257)) throw new Error('it is no zip, tar or tar.gz archive')
  try {
    yield* isZip ? zipEntries(archive) : tarEntries(archive, isGzip)
  } catch (error) {
    throw damaged(error)
  }
}

/** The type of a symbolic link, in the upper half of an entry's attributes. */
const unixLink = 0o12

async function* zipEntries(archive: string): AsyncGenerator<Entry> {
  const openZip = () => openPromise(archive, { decodeStrings: false })
  let isKorean = false
  for await (const entry of (await openZip()).eachEntry()) isKorean ||= looksKorean(entry)
  const zip = await openZip()
  for await (const entry of zip.eachEntry()) {
    const name = nameOf(entry, isKorean)
    yield {
      name,
      kind: /[\\/]$/.test(name) ? 'folder' : entry.externalFileAttributes >>> 28 === unixLink ? 'link' : 'file',
      size: entry.uncompressedSize,
      async open() {
        if (entry.isEncrypted()) throw new Error('it needs a password')
        return zip.openReadStreamPromise(entry)
      },
    }
  }
}

async function* tarEntries(archive: string, isGzip: boolean): AsyncGenerator<Entry> {
  const tar = isGzip ? createGunzip() : new PassThrough()
  // An error also reaches whoever reads `tar`. Unlike `compose`, a pipeline handles one that comes between two reads.
  pipeline(createReadStream(archive), tar).catch(() => {})
  const entries = ReadableStream.from(bounded(tar))
  for await (const { header, body } of entries.pipeThrough(createTarDecoder({ strict: true }))) {
    const { name, size, type = 'file' } = header
    yield {
      name,
      size,
      kind: type === 'directory' ? 'folder' : type === 'file' ? 'file' : 'link',
      open: async () => body,
    }
    // Not `cancel`: if the decoder has read ahead, that detaches the body of a later entry, which then never ends.
    if (!body.locked) await body.pipeTo(new WritableStream())
  }
}

/** A tar archive has no index, so even clutter has to be decompressed. */
async function* bounded(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let total = 0
  for await (const chunk of chunks) {
    total += chunk.length
    if (total > classLimits.bytes) throw new Error(`no end after ${bytes(classLimits.bytes)}`)
    yield chunk
  }
}
