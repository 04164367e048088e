// The pages' only script. Without it, the Copy buttons stay hidden.
async function copy(text) {
  if (navigator.clipboard) return navigator.clipboard.writeText(text);
  // Plain HTTP has no Clipboard API.
  const fill = (event) => {
    event.clipboardData.setData('text/plain', text);
    event.preventDefault();
  };
  document.addEventListener('copy', fill);
  const isDone = document.execCommand('copy');
  document.removeEventListener('copy', fill);
  if (!isDone) throw new Error('The browser refused to copy.');
}

for (const button of document.querySelectorAll('.copy')) {
  const label = button.querySelector('span');
  const { textContent } = label;
  const name = button.getAttribute('aria-label');
  button.hidden = false;
  button.addEventListener('click', async () => {
    await copy(button.parentElement.querySelector('.source').textContent);
    label.textContent = button.dataset.done;
    button.removeAttribute('aria-label');
    button.classList.add('done');
    setTimeout(() => {
      label.textContent = textContent;
      button.setAttribute('aria-label', name);
      button.classList.remove('done');
    }, 1500);
  });
}
