// The pages' only script. Without it, or without a clipboard as on plain HTTP, the Copy buttons stay hidden.
for (const button of navigator.clipboard ? document.querySelectorAll('.copy') : []) {
  const label = button.querySelector('span');
  const { textContent } = label;
  button.hidden = false;
  button.addEventListener('click', async () => {
    await navigator.clipboard.writeText(button.parentElement.querySelector('.source').textContent);
    label.textContent = button.dataset.done;
    button.classList.add('done');
    setTimeout(() => {
      label.textContent = textContent;
      button.classList.remove('done');
    }, 1500);
  });
}
