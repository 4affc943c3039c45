/** Values that suit a name. Arguments and columns get the same ones, so that they match. */
import { isId, normal, times, uuid } from './draft.js'

/** All ids are 1, so each row belongs to whoever asks for it. Only the other party of a transfer differs. */
export const idFor = (name: string): number =>
  /^(to(?![a-z])|target|receiver|recipient|dest|other|friend|followee|following|seller|payee)/.test(name) ? 2 : 1

export const passwords = { old: 'Correct-horse-1', new: 'Battery-staple-2' }

/** Of every secret, so that the one in a request is the one in the environment. */
export const secret = 'made-up-'.repeat(4)

export const isSecret = (variable: string): boolean =>
  /SECRET|KEY|TOKEN|PASSWORD|HASH/.test(variable) && !/EXPIR|TTL|ROUNDS|COST/.test(variable)

/** What a stand-in for bcrypt or Argon2 puts before a text. */
export const hashMark = 'hash of '

export const isHasher = (specifier: string): boolean => /^(@node-rs\/)?(bcrypt(js|-ts)?|argon2)$/.test(specifier)

/** @param rule a schema such as `z.string().min(8)`, or the decorators of a field */
export function textFor(name: string, rule = ''): string {
  const says = (word: string) => new RegExp(`(\\.|@Is)${word}\\w*\\(`, 'i').test(rule)
  if (says('[ug]uid')) return uuid(idFor(name))
  if (says('cuid')) return `c${String(idFor(name)).padStart(24, '0')}`
  if (isId(name)) return String(idFor(name))
  if (says('email') || /email$/i.test(name)) return idFor(name) === 1 ? 'ann@example.com' : 'bob@example.com'
  if (/(database|postgres|db)_?ur[li]$/i.test(name)) return 'postgres://localhost/app'
  if (/redis_?ur[li]$/i.test(name)) return 'redis://localhost'
  if (says('url') || /(url|link)$/i.test(name)) return 'https://example.com/'
  if (/password(.?confirm\w*)?$/i.test(name)) return passwords.old
  if (/secret|api.?key$/i.test(name)) return secret
  if (/phone|mobile/i.test(name)) return '+15555550100'
  if (/^authorization$/i.test(name)) return 'Bearer token'
  if (/currency$/i.test(name)) return 'USD'
  if (/^date$|(Date|At|_date|_at)$/.test(name)) return times.future
  const limit = (word: string) => Number(new RegExp(`\\.(?:${word}|length)\\((\\d+)`).exec(rule)?.[1] ?? Number.NaN)
  const word = /otp|^pin$/i.test(name) || /\\d|0-9\]/.test(rule) ? '123456' : `${normal(name) || 'text'}1`
  return word.padEnd(limit('min') || 0, '1').slice(0, limit('max') || undefined)
}
