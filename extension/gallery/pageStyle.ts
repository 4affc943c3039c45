/** Style sheet of the page of the gallery. Its colours, and those of the pictures, are those of the user's theme. */
export const pageStyle = `
:root {
  --text: var(--vscode-foreground); --paper: var(--vscode-editor-background); --quiet: var(--vscode-descriptionForeground);
  --main: var(--vscode-charts-blue); --good: var(--vscode-charts-green); --bad: var(--vscode-charts-red);
  --border: var(--vscode-contrastBorder, #8886); --focus: var(--vscode-focusBorder);
  --link: var(--vscode-textLink-foreground);
}
* { box-sizing: border-box; }
body { padding: 0; color: var(--text); font: var(--vscode-font-size)/1.45 var(--vscode-font-family); }
main { max-width: 1180px; margin: 0 auto; padding: 20px 24px 48px; }
h1, h2, h3, p, ol, ul { margin: 0; padding: 0; font-weight: 400; }
ol, ul { list-style: none; }
h1 { font-size: 2em; line-height: 1.2; }
h2 { font-size: 1.35em; margin: 32px 0 12px; }
h3 { font-size: 1.1em; font-weight: 600; }
[lang=ko] { word-break: keep-all; overflow-wrap: anywhere; }
a { color: var(--link); text-decoration: none; border-radius: 3px; }
a:hover { text-decoration: underline; }
a:focus-visible { outline: 2px solid var(--focus); outline-offset: 2px; }

header { display: grid; grid-template-columns: 1fr auto; gap: 10px 24px; align-items: baseline; }
header > p { grid-column: 1 / -1; max-width: 75ch; }
nav ul { display: flex; gap: 14px; }
nav a[aria-current] { color: var(--text); font-weight: 600; text-decoration: underline; text-underline-offset: 4px; }
.path { display: flex; flex-wrap: wrap; gap: 8px 14px; align-items: center; color: var(--quiet); }
.next {
  padding: 5px 12px; color: var(--vscode-button-foreground); background: var(--vscode-button-background);
  border: 1px solid var(--vscode-contrastBorder, var(--vscode-button-border, transparent));
}
.next:hover { background: var(--vscode-button-hoverBackground); text-decoration: none; }
progress { appearance: none; width: 140px; height: 8px; border: 1px solid var(--border); border-radius: 4px; overflow: hidden; background: none; }
progress::-webkit-progress-bar { background: none; }
progress::-webkit-progress-value { background: var(--good); }

ol { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 255px), 1fr)); gap: 16px; }
li { min-width: 0; }
ol > li {
  position: relative; display: flex; flex-direction: column; gap: 8px; padding: 12px 14px;
  border: 1px solid var(--border); border-radius: 6px;
}
ol > li:hover { border-color: var(--focus); background: var(--vscode-list-hoverBackground); }
ol > li:focus-within { border-color: var(--focus); }
h3 a::after { content: ''; position: absolute; inset: 0; border-radius: 6px; }
h3 a:focus-visible { outline: none; }
h3 a:focus-visible::after { outline: 2px solid var(--focus); outline-offset: 1px; }
.facts { display: flex; flex-wrap: wrap; gap: 0 12px; margin-top: auto; font-size: .92em; color: var(--quiet); }
.solved { flex-basis: 100%; }
.marks { letter-spacing: 1px; } .done .marks { color: var(--good); }

.picture { order: -1; } .picture svg { display: block; width: 100%; max-height: 130px; stroke-linecap: round; stroke-linejoin: round; }
svg text { fill: currentColor; stroke: none; text-anchor: middle; font-family: var(--vscode-font-family); font-weight: 600; }
svg .main { color: var(--main); } svg .good { color: var(--good); } svg .bad { color: var(--bad); } svg .quiet { color: var(--quiet); opacity: .6; }
svg :is(.main, .good, .bad, .quiet):not(text) { stroke: currentColor; }
svg .paper { fill: var(--paper); } svg .full { fill: currentColor; } svg .soft { fill: color-mix(in srgb, currentColor 25%, transparent); }
svg .dashed { stroke-dasharray: 3 5; }

@media (max-width: 420px) {
  main { padding: 14px 14px 32px; }
  header { grid-template-columns: 1fr; }
  .picture svg { max-height: 100px; }
}
@media (prefers-reduced-motion: no-preference) { ol > li { transition: border-color .15s; } }
@media (forced-colors: active) { svg { --paper: Canvas; } }
`
