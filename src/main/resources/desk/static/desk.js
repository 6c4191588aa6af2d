// Conveniences only: every page works without this file.

// The login page loads this first, so every later page has the browser's zone.
if (!document.cookie.includes('desk-zone=')) {
  const desk = new URL(document.currentScript.src).pathname.replace('/static/desk.js', '');
  document.cookie = `desk-zone=${Intl.DateTimeFormat().resolvedOptions().timeZone}; path=${desk}; samesite=lax`;
}

if (navigator.clipboard) {
  document.documentElement.classList.add('can-copy');
  document.addEventListener('click', async event => {
    const button = event.target.closest('.copy button');
    if (button) {
      await navigator.clipboard.writeText(button.previousElementSibling.textContent);
      button.textContent = button.dataset.copied;
      setTimeout(() => button.textContent = button.dataset.copy, 2000);
    }
  });
}
