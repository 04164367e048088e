import { type ChangeEvent, useState } from 'react';

/**
 * The props of a field whose text is parsed. Every keystroke is saved, because Escape and a reload send no blur.
 * The text is tidied only when the focus leaves, so that a comma can be typed.
 */
export function useListInput(written: string, save: (text: string) => void) {
  const [typed, setTyped] = useState<string | null>(null);
  return {
    value: typed ?? written,
    onChange: ({ currentTarget: { value } }: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) => {
      setTyped(value);
      save(value);
    },
    onBlur: () => setTyped(null),
  };
}
