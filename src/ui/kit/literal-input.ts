/** For a field that takes commands, names or YAML. Without a spell check, iOS also leaves quotes and dashes alone. */
export const LITERAL_INPUT = {
  autoCapitalize: 'none',
  autoComplete: 'off',
  autoCorrect: 'off',
  spellCheck: false,
} as const;
