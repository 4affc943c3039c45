/** Where Redis and the store are, and the secrets for them. */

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
