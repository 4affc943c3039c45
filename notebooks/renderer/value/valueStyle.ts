/** Style sheet for the values of cells. Atoms have the colours that VS Code's debugger gives them. */
export const valueStyle = `
.pn-display { padding: 4px 0; }
.pn-string { white-space: pre-wrap; font-family: var(--pn-code); }

.pn-records { overflow-x: auto; }
.pn .pn-records table { font-size: 13px; font-variant-numeric: tabular-nums; }
.pn .pn-records :is(th, td) { padding: 4px 10px; max-width: 60ch; white-space: pre-wrap; }
.pn .pn-records tr > :first-child { padding-left: 2px; }
.pn .pn-records th { color: var(--pn-fg); font-weight: 600; }
.pn .pn-records thead :is(th, td) { vertical-align: bottom; border-bottom: 1px solid var(--pn-muted); }
.pn .pn-records tbody tr { border-bottom: 1px solid var(--pn-border); }
.pn .pn-records tbody tr:hover { background: var(--pn-hover); }
.pn .pn-records .pn-numeric { text-align: right; } .pn .pn-records td.pn-numeric { overflow-wrap: normal; }
.pn .pn-records td > .pn-datum { padding-left: 0; max-width: 48ch; }
.pn .pn-rowcount { padding: 4px 2px 0; font-size: 12px; }

.pn .pn-datum { margin: 0; font: 12px/19px var(--pn-code); white-space: pre-wrap; }
.pn .pn-datum:not(details) { padding-left: 14px; }
.pn .pn-datum > summary { display: block; position: relative; max-width: 100%; padding: 0 4px 0 14px; white-space: pre; overflow: hidden; text-overflow: ellipsis; }
.pn .pn-datum > summary::before {
  content: ''; position: absolute; left: 2px; top: 7px; width: 5px; height: 5px; rotate: -45deg;
  border: solid var(--pn-fg); border-width: 0 1px 1px 0;
}
.pn .pn-datum[open] > summary::before { left: 3px; top: 5px; rotate: 45deg; }
.pn .pn-datum > summary:hover { background: var(--pn-hover); }
.pn .pn-datum > ul { margin-left: 5px; padding-left: 8px; border-left: 1px solid var(--pn-border); }
.pn-datakey { color: var(--vscode-debugTokenExpression-name, inherit); }
.pn-data-string { color: var(--vscode-debugTokenExpression-string, inherit); }
.pn-data-number { color: var(--vscode-debugTokenExpression-number, inherit); }
.pn-data-literal { color: var(--vscode-debugTokenExpression-boolean, inherit); }
`
