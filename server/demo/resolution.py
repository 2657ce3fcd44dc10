"""The demo's draft resolution, as its secretary would paste it, and two comments on it."""

from datetime import date, timedelta

# Author, index of the resolution's part, and text.
COMMENTS = (
    ("tam", 3, "Nhiều hộ còn khó khăn. Đề nghị cho góp 2 ngày công thay tiền."),
    ("mai", 5, "Còn hai hộ neo đơn ở cuối bản, đề nghị thăm cả 8 hộ."),
)


def typed_resolution(day: date) -> str:
    """Returns the text of the demo's draft resolution for a session on that day."""
    soon, later = day + timedelta(days=14), day + timedelta(days=45)
    return f"""
NGHỊ QUYẾT
Lãnh đạo thực hiện nhiệm vụ tháng {day.month}
Sau khi nghe báo cáo và thảo luận, chi bộ quyết nghị:
I. Nhiệm vụ
1. Lắp xong 400 m ống nước cho khu Nà Lúa trên trước ngày {later:%d/%m/%Y}.
2. Mỗi đảng viên góp 500.000 đồng làm đường ống.
3. Sửa xong mương đầu bản, bảo đảm nước tưới cho vụ tới.
4. Thăm hỏi, giúp đỡ 6 hộ khó khăn trong bản.
II. Tổ chức thực hiện
Các đồng chí được phân công báo cáo kết quả tại kỳ sinh hoạt sau.
| Nội dung | Người thực hiện | Thời hạn |
| Lắp đường ống nước khu Nà Lúa trên | Hà Thị Mến | {later:%d/%m/%Y} |
| Sửa mương đầu bản | Cà Văn Bình | {soon:%d/%m/%Y} |
"""
