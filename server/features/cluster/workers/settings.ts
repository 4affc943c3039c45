/** Where Redis and the store are, and the secrets for them. */
import { ProtocolError } from '../../../../protocols/model/index.js'

const read = (name: string): string | undefined => process.env[name]?.trim() || undefined

/** Read when the process or thread starts, before any cell runs, so that a notebook cannot set them. */
export const settings = {
  redis: read('PROTOCOL_NOTEBOOK_REDIS'),
  key: read('PROTOCOL_NOTEBOOK_KEY'),
  store: read('PROTOCOL_NOTEBOOK_STORE'),
  accessKeyId: read('AWS_ACCESS_KEY_ID'),
  secretAccessKey: read('AWS_SECRET_ACCESS_KEY'),
  region: read('AWS_REGION') ?? 'us-east-1',
} as const

/** Says that an address is not set, and where to set it. */
export const missingAddress = (name: 'redis' | 'store'): string =>
  `PROTOCOL_NOTEBOOK_${name.toUpperCase()} has no address of ${name === 'redis' ? 'a Redis server' : 'a store'}. In VS Code, set protocolNotebook.${name} (in a remote window under Remote).`

/** @throws ProtocolError whose message leaves the address out, because it may contain a password */
export function assertRedisAddress(address: string): void {
  const isSocket = /^\/[^/]/.test(address)
  if (isSocket || isRedisUrl(address.includes('://') ? address : address.replace(/^(\/\/)?/, 'redis://'))) return
  throw new ProtocolError(
    'PROTOCOL_NOTEBOOK_REDIS (in VS Code: protocolNotebook.redis) is not a valid address. Write redis://:PASSWORD@HOST:PORT, or rediss:// for TLS, and percent-encode the password as encodeURIComponent does: %2F for /, %25 for %, %23 for #, %3F for ?.',
  )
}

function isRedisUrl(text: string): boolean {
  try {
    const { protocol, username, password, pathname, searchParams, hash } = new URL(text)
    // Throws for a % that starts no escape.
    decodeURIComponent(`${username}:${password}`)
    // Detect an unescaped `?` in the password: redis://user:12?34@host parses as host "user", with the `@` in the
    // query.
    const hasLateHost = [...searchParams].some(
      ([name, value]) => !['username', 'password'].includes(name) && `${name}${value}`.includes('@'),
    )
    return /^rediss?:$/.test(protocol) && /^\/?(\d+\/?)?$/.test(pathname) && !hash && !hasLateHost
  } catch {
    return false
  }
}
