/**
 * Makes the TypeScript that we bundle spend less time on the declarations of libraries. Without these patches everything
 * works the same, but more slowly.
 */

/**
 * @param source text of typescript/lib/typescript.js
 * @returns the text with the patches
 * @throws if the text is not as expected, which may happen with another version of TypeScript
 */
export function patchTypeScript(source: string): string {
  return [...knownVariances, ...lateDocumentation, ...watchedModules].reduce((text, { before, after }) => {
    const place = text.indexOf(before)
    if (place < 0 || text.indexOf(before, place + 1) >= 0) {
      throw new Error(
        `patchTypeScript: TypeScript's source has changed: expected once ${JSON.stringify(before)}. Adapt the patches in server/runtime/language/types/patchTypeScript.ts to this version.`,
      )
    }
    return text.slice(0, place) + after + text.slice(place + before.length)
  }, source)
}

/**
 * After each edit TypeScript starts a new checker. In a cell with an XState machine, that spends most of its time on
 * finding how generic types vary in each of their parameters. It now asks the option `knownVariances` first (see
 * `variances.ts`).
 */
const knownVariances = [
  {
    before: 'function createTypeChecker(host) {\n',
    // A type that the user's code augments is not the library's any more.
    after: `function declarationOfLibrary({ declarations = [] }) {
  return declarations.every((each) => getSourceFileOfNode(each).isDeclarationFile) ? declarations[0] : void 0;
}
function createTypeChecker(host) {
`,
  },
  {
    before: `    if (!links.variances) {
      (_a = tracing)`,
    after: `    if (!links.variances) {
      const declaration = declarationOfLibrary(symbol);
      const remembered = declaration && compilerOptions.knownVariances?.get(declaration);
      if (remembered) return links.variances = remembered;
      (_a = tracing)`,
  },
  {
    before: `      links.variances = variances;
      (_b = tracing)`,
    after: `      links.variances = variances;
      if (declaration) compilerOptions.knownVariances?.set(declaration, variances);
      (_b = tracing)`,
  },
]

/**
 * Most of the text of declaration files is documentation, of which a session shows next to nothing. A comment is now
 * parsed when it is asked for, unless it deprecates or names a symbol, which diagnostics and references depend on.
 * Until then, its node's `jsDoc` is empty, and marked.
 */
const lateDocumentation = [
  {
    before: `  function withJSDoc(node, hasJSDoc) {
    if (!hasJSDoc) {
      return node;
    }
`,
    after: `  Parser2.parseLateJSDoc = (node) => {
    const file = getSourceFileOfNode(node);
    initializeState(file.fileName, file.text, file.languageVersion, void 0, file.scriptKind, JSDocParsingMode.ParseAll);
    contextFlags |= NodeFlags.Ambient;
    node.jsDoc = void 0;
    withJSDoc(node, true);
    clearState();
    forEach(node.jsDoc, (comment) => void setParentRecursive(comment, false));
  };
  function withJSDoc(node, hasJSDoc) {
    if (!hasJSDoc) {
      return node;
    }
    const isDeclarationFile = sourceFlags & NodeFlags.Ambient;
    if (isDeclarationFile && !/@(?:deprecated|link|see)/.test(sourceText.slice(node.pos, node.end))) {
      node.jsDoc = Object.assign([], { isLate: true });
      return node;
    }
`,
  },
  {
    before: `  while (node && node.parent) {
    if (hasJSDocNodes(node)) {
`,
    after: `  while (node && node.parent) {
    if (node.jsDoc?.isLate) Parser.parseLateJSDoc(node);
    if (hasJSDocNodes(node)) {
`,
  },
]

/** The checker tells the option `ambientModules` which of them it looks up (see `nodeModules.ts`). */
const watchedModules = [
  {
    before: '  function tryFindAmbientModule(moduleName, withAugmentations) {\n',
    after: `  function tryFindAmbientModule(moduleName, withAugmentations) {
    compilerOptions.ambientModules?.lookUp(moduleName);
`,
  },
  {
    before: '  function getAmbientModules() {\n',
    after: `  function getAmbientModules() {
    compilerOptions.ambientModules?.lookUp();
`,
  },
  {
    before: '__export(typescript_exports, {\n',
    after: `__export(typescript_exports, {
  isPatched: () => true,
`,
  },
]
