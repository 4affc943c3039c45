/** Style sheet for the table of a frontier. */
export const frontierStyle = `
.pn .pn-budgets { margin: 4px 0; min-width: min(100%, 560px); }
.pn-budgets tbody th { position: static; white-space: normal; color: inherit; font-weight: 600; max-width: 320px; }
.pn-budgets tbody th .pn-verdict { white-space: normal; } .pn-budgets .pn-verdict > span { color: var(--pn-fg); }
.pn-budgets tbody td { vertical-align: middle; } .pn .pn-budgets tbody tr:not(:last-child) { border: 0; }
.pn-budgets .pn-amount, .pn-budgets thead th + th:nth-last-child(n + 3) { text-align: right; font-variant-numeric: tabular-nums; }
.pn-budgets td.pn-amount { font-weight: 600; } .pn-budgets td.pn-muted { font-weight: 400; }
@container (max-width: 640px) {
  .pn-budgets .pn-meaning, .pn-budgets thead th:nth-last-child(2) { display: none; }
}
`
