/** How a command declares its arguments and its help. */
import type { Runner } from '../commands.js'
import type { Reporters } from '../ending/reporting.js'
import type { Reader } from './values.js'

/** A command-line option. Options may precede the command, so one name must take a value in all commands or in none. */
export interface Option {
  /** Help text. An option without help text is accepted, but has no effect and is not listed. */
  readonly help?: string | ((reporters: Reporters) => string)
  /** Placeholder for the option's value, such as `FOLDER`. Absent for a boolean flag. */
  readonly value?: string
  readonly short?: string
  /** True if repeating the option collects all its values. Otherwise the last value wins. */
  readonly multiple?: true
  /** Parses the option's value. Default: the text is used as it is. */
  readonly read?: Reader<unknown>
  /** Value that is read if the option is not given. */
  readonly default?: string
  /** Describes the default behaviour for the help, if no `default` value can express it. */
  readonly otherwise?: string
}

export type Options = { readonly [name: string]: Option }

export interface CommandRow<Given extends Options = Options, Arguments = object> {
  readonly summary: string
  /** Placeholders for the positional arguments. The last one ends with `...` if it may be repeated. */
  readonly operands: readonly string[]
  /** Explains an operand in the help. */
  readonly note?: string
  /** Error message for too few or too many operands. */
  readonly misuse: string
  /** Error message for too many operands. Default: `misuse`. */
  readonly surplus?: string
  readonly options: Given
  /** @throws Error if the values do not fit together */
  parse(values: Values<Given>, operands: readonly string[], reporters: Reporters): Arguments
}

type ValueOf<Row> = Row extends { readonly multiple: true }
  ? readonly string[]
  : Row extends { readonly value: string }
    ?
        | (Row extends { readonly read: Reader<infer Value> } ? Value : string)
        | (Row extends { readonly default: string } ? never : undefined)
    : boolean

/** The parsed values of options. */
export type Values<Given extends Options> = { readonly [Key in keyof Given]: ValueOf<Given[Key]> }

/** Infers the types of a command's values from its options. That fails if `oneOf` is called inside the row. */
export const row = <const Given extends Options, Arguments>(
  declared: CommandRow<Given, Arguments>,
): CommandRow<Given, Arguments> => declared

export type ArgumentsOf<Row extends { parse(...given: never): object }> = Readonly<ReturnType<Row['parse']>>

/** Joins a row with the loader of its code. */
export const command = <Given extends Options, Arguments>(
  declared: CommandRow<Given, Arguments>,
  load: (command: Arguments) => Promise<Runner<NoInfer<Arguments>>>,
): CommandRow<Given, Arguments> & { readonly load: typeof load } => ({ ...declared, load })
