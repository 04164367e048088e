/** Keeps the user's JavaScript from running. It runs only in the sandbox, whose interpreter is WebAssembly. */
import { NotLoadedError } from '../../base/not-loaded.ts';
import { NO_SANDBOX } from '../../protocol/command.ts';

/** It is a NotLoadedError because the engine catches any other error, and goes on. */
export class SandboxRefusal extends NotLoadedError {
  constructor() {
    super('', () => Promise.reject(new Error(NO_SANDBOX)));
    this.message = NO_SANDBOX;
  }
}

/** Takes WebAssembly from this thread, which must not have started the sandbox yet. Returns what gives it back. */
export function forbidSandbox(): () => void {
  const original = Object.getOwnPropertyDescriptor(globalThis, 'WebAssembly') ?? { value: undefined };
  Object.defineProperty(globalThis, 'WebAssembly', {
    configurable: true,
    get() {
      throw new SandboxRefusal();
    },
  });
  return () => Object.defineProperty(globalThis, 'WebAssembly', original);
}
