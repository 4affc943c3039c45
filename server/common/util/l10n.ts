/**
 * Words that the outputs below cells and the debugger show, in the language of the editor. It works as `l10n` of VS
 * Code does: the English text is the key. Without translations every text stays English, so that files, reports and
 * the command line are the same everywhere.
 */
import { plural, pluralOf } from './amounts.js'

/** Translations by their English texts, as in `l10n/bundle.l10n.ko.json`. */
export interface Translations {
  readonly [english: string]: string
}

let translations: Translations = {}

export const l10n = {
  /** Translations in use. */
  get bundle(): Translations {
    return translations
  },

  /** Sets the translations for this process or page. */
  use(bundle: Translations = {}): void {
    translations = bundle
  },

  /** Calls `write` with `bundle` as the active translations, and returns its result. `{}` selects English. */
  within<T>(bundle: Translations, write: () => T): T {
    const before = translations
    translations = bundle
    try {
      return write()
    } finally {
      translations = before
    }
  },

  /** Returns the translation of a text. `{0}` stands for the first value. */
  t(text: string, ...values: readonly (string | number)[]): string {
    return (translations[text] ?? text).replace(/\{(\d+)\}/g, (_, index) => String(values[index]))
  },

  /** Returns a number with its noun. The key of the translation has the plural: `{0} steps`. */
  count(value: number, noun: string): string {
    const text = plural(value, noun)
    const translation = translations[`{0} ${pluralOf(noun)}`]
    return translation ? translation.replace('{0}', text.split(' ')[0]) : text
  },
}
