#!/usr/bin/env node
import module from 'node:module';

// Later runs need not compile the bundle again.
module.enableCompileCache();
// npm checks that this file exists before it runs `prepare`, which builds the command itself.
await import(new URL('cli/command.js', import.meta.url).href);
