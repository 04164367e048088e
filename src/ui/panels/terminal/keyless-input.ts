/** The key code of a key that an input method handles. */
const IME_KEY_CODE = 229;

/**
 * Reports text that arrives without a key event, as from dictation, an emoji picker or some input methods.
 * xterm ignores such text in screen reader mode.
 */
export function onKeylessInput(textarea: EventTarget, onText: (text: string) => void): void {
  let isKeyDown = false;
  let pendingReads = 0;
  // After an input method's events, xterm reads the textarea itself in the next task.
  const awaitRead = () => {
    pendingReads += 1;
    setTimeout(() => (pendingReads -= 1));
  };
  textarea.addEventListener('compositionend', awaitRead);
  for (const type of ['keydown', 'keypress'])
    textarea.addEventListener(type, (event) => {
      const { key, keyCode } = event as KeyboardEvent;
      const isIme = type === 'keydown' && keyCode === IME_KEY_CODE;
      if (isIme) awaitRead();
      isKeyDown = type === 'keypress' || (!isIme && key.length === 1);
    });
  for (const type of ['keyup', 'input', 'blur']) textarea.addEventListener(type, () => (isKeyDown = false));
  textarea.addEventListener('beforeinput', (event) => {
    const { inputType, data, isComposing } = event as InputEvent;
    if (inputType === 'insertText' && data && !isComposing && !isKeyDown && pendingReads === 0) onText(data);
  });
}
