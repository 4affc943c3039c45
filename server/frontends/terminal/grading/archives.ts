/** Unpacks zip and tar archives. Only plain files are written, so no link can lead a later entry out of the folder. */
import { isUtf8 } from 'node:buffer'
import { createReadStream, createWriteStream } from 'node:fs'
import { dirname, join } from 'node:path'
import { PassThrough } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { createGunzip } from 'node:zlib'
import { createTarDecoder } from 'modern-tar'
import { getFileNameLowLevel, openPromise, type Entry as ZipEntry } from 'yauzl'
import { errorMessage, unlessThrown } from '../../../common/wire/errors.js'
import { bytes, plural } from '../../../common/wire/text/amounts.js'
import { makeFolder } from '../../../runtime/execution/files.js'
import { type Ignored, isClutter, linkReason } from './folders.js'

/** The most that an archive may hold when it is unpacked, apart from clutter. */
export interface Limits {
  readonly files: number
  readonly bytes: number
}

export const studentLimits: Limits = { files: 1000, bytes: 100 * 2 ** 20 }
export const classLimits: Limits = { files: 100_000, bytes: 2 * 2 ** 30 }

export const archiveEnding = /\.(zip|tar|tar\.gz|tgz|gz|7z|rar|(tar\.)?(bz2|xz))$/i

interface Entry {
  readonly name: string
  readonly kind: 'file' | 'folder' | 'link'
  /** Unpacked size. Both libraries refuse content that is longer. */
  readonly size: number
  open(): Promise<AsyncIterable<Uint8Array>>
}

/**
 * @returns the entries that are left out
 * @throws Error with a clause that says why the archive cannot be read
 */
export async function unpack(archive: string, folder: string, limits: Limits): Promise<Ignored[]> {
  const ignored: Ignored[] = []
  let [files, total] = [0, 0]
  makeFolder(folder)
  for await (const { name, kind, size, open } of entriesOf(archive)) {
    const parts = name.split(/[\\/]/).filter((part) => part !== '' && part !== '.')
    const leadsOut = parts.includes('..') || /^([a-z]:)?[\\/]/i.test(name)
    if (kind === 'folder' || (!leadsOut && parts.some(isClutter))) continue
    if (++files > limits.files) throw new Error(`it has more than ${plural(limits.files, 'file')}`)
    total += size
    if (total > limits.bytes) throw new Error(`it unpacks to more than ${bytes(limits.bytes)}`)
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

/** The first bytes tell the format, because people rename archives. */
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
  const zip = await openPromise(archive, { decodeStrings: false })
  for await (const entry of zip.eachEntry()) {
    const name = nameOf(entry)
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

/** The id of the extra field that repeats a name in UTF-8. */
const unicodePath = 0x7075

/** ASCII and the Hangul block of EUC-KR. In zip's default encoding, the first byte of each pair would draw a box. */
const koreanBytes = /^([ -~]|[\xb0-\xc8][\xa1-\xfe])+$/

/** macOS writes names in UTF-8 without the flag that says so, and Korean Windows in a superset of EUC-KR. */
function nameOf({ generalPurposeBitFlag, fileNameRaw, extraFields }: ZipEntry): string {
  if (isUtf8(fileNameRaw)) return fileNameRaw.toString()
  const isKorean = koreanBytes.test(fileNameRaw.toString('latin1')) && !extraFields.some(({ id }) => id === unicodePath)
  // Some builds of Node.js lack the decoder.
  const korean = isKorean && unlessThrown(() => new TextDecoder('euc-kr').decode(fileNameRaw))
  return korean || getFileNameLowLevel(generalPurposeBitFlag, fileNameRaw, extraFields, false)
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
    if (!body.locked) await body.cancel()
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
