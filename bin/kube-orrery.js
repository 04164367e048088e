#!/usr/bin/env node
// npm checks that this file exists before it runs `prepare`, which builds the command itself.
await import(new URL('cli/command.js', import.meta.url).href);
