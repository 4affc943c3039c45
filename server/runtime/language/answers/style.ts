/** Converts the user's preferences for code to TypeScript's options. */
import ts from 'typescript'
import type { Style } from '../questions.js'
import type { NotebookProgram } from '../types/notebookProgram.js'

/** Options to format existing code. Semicolons stay as they are unless the settings choose a style. */
export function formatOf(style: Style): ts.FormatCodeSettings {
  return {
    ...ts.getDefaultFormatCodeSettings('\n'),
    semicolons: ts.SemicolonPreference.Ignore,
    ...style.format,
    tabSize: style.tabSize,
    indentSize: style.tabSize,
    convertTabsToSpaces: style.insertSpaces,
  }
}

/** Options to format new code. Default for semicolons: as in most statements of the notebook. */
export function formatOfNew(program: NotebookProgram, style: Style = defaultStyle): ts.FormatCodeSettings {
  const format = formatOf(style)
  if (format.semicolons !== ts.SemicolonPreference.Ignore) return format
  const { Insert, Remove } = ts.SemicolonPreference
  return { ...format, semicolons: usesSemicolons(program) ? Insert : Remove }
}

export function preferencesOf(program: NotebookProgram, style: Style = defaultStyle): ts.UserPreferences {
  const preferences: ts.UserPreferences = { ...style.preferences }
  const { quotePreference = 'auto' } = preferences
  return {
    includeCompletionsForModuleExports: true,
    allowRenameOfImportPath: false,
    providePrefixAndSuffixTextForRename: true,
    provideRefactorNotApplicableReason: true,
    ...preferences,
    autoImportFileExcludePatterns: [...(preferences.autoImportFileExcludePatterns ?? []), program.cellFiles],
    quotePreference: quotePreference === 'auto' ? quotesOf(program) : quotePreference,
  }
}

const defaultStyle: Style = { tabSize: 2, insertSpaces: true }

/** Quotes of the notebook's first import; single quotes if it has none. */
function quotesOf(program: NotebookProgram): 'single' | 'double' {
  const cell = program.cells.find(({ imports }) => imports.length > 0)
  return cell?.text[cell.imports[0].start] === '"' ? 'double' : 'single'
}

function usesSemicolons(program: NotebookProgram): boolean {
  const endings = program.cells
    .flatMap(({ tree }) => tree.statements)
    .filter((each) => ts.isVariableStatement(each) || ts.isImportDeclaration(each) || ts.isExpressionStatement(each))
    .map((each) => each.getText().at(-1))
  return endings.filter((ending) => ending === ';').length > endings.length / 2
}
