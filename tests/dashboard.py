"""Looks at the pages of Ceph's dashboard in a real browser."""

import shutil

from playwright import sync_api


def expect_in_tables(url, password, texts_by_page, folder):
    """Log in, check that the table of each page has its text, and save a picture of it."""
    with sync_api.sync_playwright() as tool:
        browser = tool.chromium.launch(
            executable_path=shutil.which("chromium"), args=["--no-proxy-server"]
        )
        page = browser.new_page(ignore_https_errors=True)
        page.set_default_timeout(90_000)
        page.goto(url)
        page.fill("#username", "admin")
        page.fill("#password", password)
        page.keyboard.press("Enter")
        page.wait_for_url(lambda now: "login" not in now)
        for name, text in texts_by_page.items():
            page.goto(f"{url}#/{name}")
            sync_api.expect(page.locator("table").first).to_contain_text(text, timeout=60_000)
            page.screenshot(path=folder / f"{name.partition('/')[0]}.png")
